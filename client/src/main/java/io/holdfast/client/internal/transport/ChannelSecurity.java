// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.stub.MetadataUtils;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** TLS and credentials of the channels of a client. Thread-safe. */
public final class ChannelSecurity {
    /** Plain channels without credentials. */
    public static final ChannelSecurity NONE = new ChannelSecurity(null, null, false);

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]{1,1024}");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1");

    private final @Nullable TlsContext tls;
    private final @Nullable Supplier<String> authorization;
    private final boolean isInsecure;

    /**
     * Reads the certificates.
     *
     * @param authorization returns the header for each new channel; null without credentials
     * @param isInsecure whether credentials may be sent to other machines without TLS
     * @throws IllegalArgumentException if a file is not usable
     */
    public ChannelSecurity(@Nullable TlsSettings tls, @Nullable Supplier<String> authorization, boolean isInsecure) {
        this.tls = tls == null ? null : new TlsContext(tls);
        this.authorization = authorization;
        this.isInsecure = isInsecure;
    }

    /** Returns the header for a password. */
    public static String basic(String user, String password) {
        if (user.isEmpty() || user.contains(":")) {
            throw new IllegalArgumentException("The name of a user must not be empty, or contain ':'.");
        }
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** Returns the header for a token. */
    public static String bearer(String token) {
        if (!TOKEN.matcher(token).matches()) {
            throw new IllegalArgumentException(
                    "The token is empty or malformed. Use the output of 'holdfast token add'.");
        }
        return "Bearer " + token;
    }

    /** Returns the source of the header for a token that never changes. */
    public static Supplier<String> fixedToken(String token) {
        String header = bearer(token);
        return (FixedToken) () -> header;
    }

    private interface FixedToken extends Supplier<String> {}

    boolean hasFixedToken() {
        return authorization instanceof FixedToken;
    }

    /**
     * Returns the source of the header for the token in a file. While the file is being replaced, it returns the last
     * one.
     *
     * @throws IllegalArgumentException if the file has no token now
     */
    public static Supplier<String> tokenFile(Path file) {
        AtomicReference<String> last = new AtomicReference<>(bearer(file));
        return () -> last.updateAndGet(before -> {
            try {
                return bearer(file);
            } catch (IllegalArgumentException e) {
                return before;
            }
        });
    }

    private static String bearer(Path file) {
        try {
            return bearer(TextInput.read(file, TextInput.SECRET_BYTES).strip());
        } catch (IOException e) {
            throw new IllegalArgumentException("The token in " + file + " " + TextInput.problem(e) + ".", e);
        }
    }

    /**
     * Returns the header for a node; null without credentials.
     *
     * @throws IllegalArgumentException if the credentials must not be sent to the node
     */
    public @Nullable String authorizationFor(NodeAddress node) {
        if (authorization == null) {
            return null;
        }
        if (tls == null && !isInsecure && !LOOPBACK.matcher(node.host()).matches()) {
            throw new IllegalArgumentException("The credentials would reach " + node.host()
                    + " without encryption. Configure TLS, or allow that with insecure(true).");
        }
        return authorization.get();
    }

    /**
     * Returns the settings of a new channel. It reads the files that have changed, so no event loop may call it.
     *
     * @throws IllegalArgumentException if the credentials must not be sent to the node
     */
    Current current(NodeAddress node) {
        String header = Objects.requireNonNullElse(authorizationFor(node), "");
        if (tls != null) {
            tls.refresh();
        }
        return new Current(header, tls == null ? null : tls.forChannel());
    }

    /** TLS and credentials of one channel. No method blocks. */
    static final class Current {
        /** The header; empty without credentials. */
        final String authorization;

        private final @Nullable SslContext tls;

        private Current(String authorization, @Nullable SslContext tls) {
            this.authorization = authorization;
            this.tls = tls;
        }

        NettyChannelBuilder configure(NettyChannelBuilder channel) {
            if (!authorization.isEmpty()) {
                Metadata headers = new Metadata();
                headers.put(HEADER, authorization);
                channel.intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
            }
            return tls == null ? channel.usePlaintext() : channel.sslContext(tls);
        }

        /** Adds TLS, if any, to a connection without gRPC. It verifies the host of the node. */
        void secure(Channel connection, NodeAddress node) {
            if (tls != null) {
                SSLEngine engine = tls.newEngine(connection.alloc(), node.host(), node.port());
                SSLParameters parameters = engine.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                engine.setSSLParameters(parameters);
                connection.pipeline().addLast(new SslHandler(engine));
            }
        }
    }

    /** Returns why a connection or call has failed, as the end of a sentence that begins with the address. */
    String failure(Status status, ConnectProgress.Step step) {
        Optional<String> handshake = tls == null ? Optional.empty() : tls.explain(status.getCause(), "");
        return handshake.map(reason -> "TLS failed: " + reason).orElseGet(() -> ConnectFailure.text(status, step));
    }
}
