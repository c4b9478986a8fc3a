// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.plain;

import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.holdfast.protocol.plain.PlainFrames;
import io.holdfast.server.access.Credentials;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves the streams of one service to clients that offer plain frames. Safe for any thread. */
public final class PlainService {
    final int maxMessageBytes;
    final int maxStartBytes;
    final Consumer<Throwable> failures;

    private final ServerServiceDefinition service;
    private final Runnable chosen;

    /**
     * @param service the service with its interceptors; all its methods must be bidirectional streams
     * @param chosen runs for each connection that chooses plain frames
     * @param failures receives the errors of this node that have ended a connection
     */
    public PlainService(
            ServerServiceDefinition service,
            int maxMessageBytes,
            int maxStartBytes,
            Runnable chosen,
            Consumer<Throwable> failures) {
        this.service = service;
        this.maxMessageBytes = maxMessageBytes;
        this.maxStartBytes = maxStartBytes;
        this.chosen = chosen;
        this.failures = failures;
    }

    /**
     * Adds the last handler to a new connection, on its event loop.
     *
     * @param grpc adds the handlers of gRPC, if the client offers no plain frames
     */
    public void accept(Channel connection, Runnable grpc) {
        Runnable plain = () -> {
            chosen.run();
            new ServedConnection(connection, this).begin();
        };
        connection.pipeline().addLast(new TransportChoice(plain, grpc));
    }

    /** Returns the method of a call; null if the service does not have it. */
    @Nullable
    ServerMethodDefinition<?, ?> method(PlainFrames.Start start) {
        return service.getMethod(start.method());
    }

    static Metadata headers(PlainFrames.Start start) {
        Metadata headers = new Metadata();
        if (!start.authorization().isEmpty()) {
            headers.put(Credentials.HEADER, start.authorization());
        }
        return headers;
    }
}
