// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.tls.PortTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one peer, one at a time. It connects when necessary. A failed call closes the connection, so a late
 * reply cannot be taken for that of a later request.
 *
 * <p>One thread calls {@link #call}. Any thread may call the other methods.
 */
final class PeerLink implements AutoCloseable {
    private final Supplier<Endpoint> address;
    private final Optional<PortTls> tls;
    private final int connectMillis;
    private @Nullable FrameSocket frames;
    private long repliedAt = System.nanoTime();
    private volatile @Nullable Socket socket;
    private volatile long deadline;
    private volatile boolean calling;
    private volatile boolean closed;

    /** @param address returns the address of the peer; its host name is resolved for each connection */
    PeerLink(Supplier<Endpoint> address, Optional<PortTls> tls, int connectMillis) {
        this.address = address;
        this.tls = tls;
        this.connectMillis = connectMillis;
    }

    /**
     * Sends a request, and returns the body of the reply.
     *
     * @throws IOException if there is no reply; the peer may have processed the request
     */
    byte[] call(FrameType type, MessageLite request, int timeoutMillis) throws IOException {
        try {
            FrameSocket open = frames != null ? frames : connect();
            Objects.requireNonNull(socket).setSoTimeout(timeoutMillis);
            deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            calling = true;
            open.write(type, request.toByteArray());
            FrameSocket.Frame reply = open.read();
            repliedAt = System.nanoTime();
            if (reply.type() != FrameType.REPLY) {
                throw new IOException(new String(reply.body(), StandardCharsets.UTF_8));
            }
            return reply.body();
        } catch (IOException | RuntimeException e) {
            frames = null;
            FrameSocket.close(socket);
            tls.ifPresent(secure -> secure.callFailed(address.get(), e));
            throw e;
        } finally {
            calling = false;
        }
    }

    /** Returns the nanoseconds since the last reply, at least 1. Only the thread that calls may use this method. */
    long sinceReplyNanos() {
        return Math.max(1, System.nanoTime() - repliedAt);
    }

    private FrameSocket connect() throws IOException {
        Socket opened = new Socket(Proxy.NO_PROXY);
        socket = opened;
        if (closed) { // after the assignment: either this thread or close() finds the other's change
            throw new IOException("the link is closed");
        }
        Endpoint to = address.get();
        opened.connect(new InetSocketAddress(to.host(), to.port()), connectMillis);
        opened.setTcpNoDelay(true);
        frames = new FrameSocket(tls.isPresent() ? tls.get().connect(opened, to) : opened);
        return frames;
    }

    /** Fails the current call if its timeout has passed. A socket has no timeout for a write that blocks. */
    void abortIfOverdue(long nowNanos) {
        if (calling && nowNanos - deadline > 0) {
            FrameSocket.close(socket);
        }
    }

    /** Fails the current call and all later ones. */
    @Override
    public void close() {
        closed = true;
        FrameSocket.close(socket);
    }
}
