// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslClosedEngineException;
import java.io.EOFException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Converts the exceptions of failed handshakes to reasons for users. */
final class HandshakeFailure {
    private static final String ALERT = "Received fatal alert: ";
    private static final int MAX_DEPTH = 20;

    private HandshakeFailure() {}

    /**
     * Returns the reason; empty if TLS is not the cause.
     *
     * @param ownProblem returns why a peer may have refused the own certificate
     */
    static Optional<String> explain(@Nullable Throwable failure, Supplier<String> ownProblem, boolean hasCertificate) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_DEPTH)
                .toList();
        for (Throwable cause : causes) {
            if (cause instanceof PeerVerifier.RefusedException) {
                return Optional.of("this end refused the peer: " + cause.getMessage());
            }
        }
        return causes.stream()
                .filter(SSLException.class::isInstance)
                .findFirst()
                .filter(cause -> !isDisconnect(cause))
                .map(cause -> reason(cause, ownProblem, hasCertificate));
    }

    private static boolean isDisconnect(Throwable cause) {
        return cause.getCause() instanceof SocketException
                || cause.getCause() instanceof EOFException
                || cause.getCause() instanceof SocketTimeoutException
                || cause instanceof SslClosedEngineException
                || String.valueOf(cause.getMessage()).contains("closed");
    }

    private static String reason(Throwable cause, Supplier<String> ownProblem, boolean hasCertificate) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof NotSslRecordException || message.contains("nrecognized SSL message")) {
            return "the peer does not use TLS"; // without the message, which quotes the received bytes
        }
        if (message.contains("Empty client certificate chain") || message.contains("Empty server certificate chain")) {
            return "this end refused the peer: it sent no certificate, and one is required";
        }
        int at = message.indexOf(ALERT);
        String alert = at < 0 ? "" : message.substring(at + ALERT.length());
        if (alert.contains("certificate") || alert.equals("unknown_ca")) {
            return "the peer refused this end (" + alert + "): "
                    + (hasCertificate ? ownProblem.get() : "it sent no certificate, and one is required");
        }
        return message;
    }
}
