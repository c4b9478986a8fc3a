// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Abandons connections with TLS whose relay never answers. Netty warns if it must wait to close one. */
@Timeout(60)
class SilentRelayTest {
    @Test
    void plainFrames_closeWithoutWaiting() throws IOException {
        assertThat(warnings((channels, route) -> {
                    var call = channels.forStreams(route, new ConnectProgress())
                            .newCall(SessionsGrpc.getConnectMethod(), CallOptions.DEFAULT);
                    call.start(new ClientCall.Listener<>() {}, new Metadata());
                    return () -> call.cancel("The test ends", null);
                }))
                .isEmpty();
    }

    @Test
    void grpc_closesWithoutWaiting() throws IOException {
        assertThat(warnings((channels, route) -> {
                    ManagedChannel channel = channels.open(route);
                    channel.getState(true);
                    return channel::shutdownNow;
                }))
                .isEmpty();
    }

    /** Returns the warnings of an attempt. The function begins it, and returns what abandons it. */
    private static List<String> warnings(BiFunction<Channels, Route, Runnable> attempt) throws IOException {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        ChannelSecurity tls = new ChannelSecurity(TlsSettings.SYSTEM, null, false);
        try (ServerSocket relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Channels channels = new NettyChannels("silent-relay", Observers.NONE, tls)) {
            Runnable abandon = attempt.apply(channels, new Route("node:1", "127.0.0.1:" + relay.getLocalPort()));
            try (Socket accepted = relay.accept()) {
                accepted.setSoTimeout(30_000);
                assertThat(accepted.getInputStream().readNBytes(8))
                        .asString(US_ASCII)
                        .isEqualTo("CONNECT ");
                abandon.run();
                assertThat(accepted.getInputStream().readAllBytes())
                        .asString(US_ASCII)
                        .endsWith("\r\n\r\n");
            }
        } finally {
            root.detachAppender(log);
        }
        return List.copyOf(log.list).stream()
                .filter(entry -> entry.getThreadName().startsWith("silent-relay"))
                .filter(entry -> entry.getLevel().isGreaterOrEqual(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }
}
