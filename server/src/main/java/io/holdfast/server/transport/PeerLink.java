// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.tls.PortTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one peer, which replies in their order. It connects when necessary. A failure closes the
 * connection, so a late reply cannot be taken for that of a later request.
 *
 * <p>One thread sends and receives. Any thread may abort or close the link.
 */
final class PeerLink implements AutoCloseable {
    /** Time without a reply after which a call ends if the name of the peer has lost the address of the connection. */
    private static final long MOVED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final HostAddresses names;
    private final HostAddresses.Listener onLookUp = this::abortIfMoved;
    private final Supplier<Endpoint> address;
    private final Optional<PortTls> tls;
    private final int connectMillis;

    /** Number of requests without a reply. */
    private final AtomicInteger awaited = new AtomicInteger();

    private @Nullable FrameSocket frames;
    private long repliedAt = System.nanoTime();
    private volatile @Nullable Socket socket;
    private volatile @Nullable InetAddress remote;
    private volatile long usedAt;
    private volatile long deadline;

    private volatile boolean closed;

    /** @param address returns the address of the peer */
    PeerLink(Supplier<Endpoint> address, Optional<PortTls> tls, int connectMillis) {
        this(address, tls, connectMillis, HostAddresses.SYSTEM);
    }

    PeerLink(Supplier<Endpoint> address, Optional<PortTls> tls, int connectMillis, HostAddresses names) {
        this.names = names;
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
        send(type, request, timeoutMillis);
        return receive(timeoutMillis);
    }

    /** Sends a request. The caller must receive its reply, or disconnect. */
    void send(FrameType type, MessageLite request, int timeoutMillis) throws IOException {
        try {
            usedAt = System.nanoTime();
            if (frames == null) {
                connect();
            }
            FrameSocket open = begin(timeoutMillis);
            awaited.incrementAndGet();
            open.write(type, request.toByteArray());
        } catch (IOException | RuntimeException e) {
            failed(e);
            throw e;
        }
    }

    /** Returns whether a reply begins within that time. After an exception, the caller must disconnect. */
    boolean awaitReply(int millis) throws IOException {
        Objects.requireNonNull(socket).setSoTimeout(millis);
        return Objects.requireNonNull(frames).awaitFrame();
    }

    /** Returns the body of the reply to the oldest request. */
    byte[] receive(int timeoutMillis) throws IOException {
        try {
            FrameSocket.Frame reply = begin(timeoutMillis).read();
            awaited.decrementAndGet();
            repliedAt = System.nanoTime();
            if (reply.type() != FrameType.REPLY) {
                throw new IOException(new String(reply.body(), StandardCharsets.UTF_8));
            }
            return reply.body();
        } catch (IOException | RuntimeException e) {
            failed(e);
            throw e;
        }
    }

    private FrameSocket begin(int timeoutMillis) throws IOException {
        Objects.requireNonNull(socket).setSoTimeout(timeoutMillis);
        deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);

        return Objects.requireNonNull(frames);
    }

    private void failed(Exception cause) {
        disconnect();
        tls.ifPresent(secure -> secure.callFailed(address.get(), cause));
    }

    /** Closes the connection. The next request opens another one. */
    void disconnect() {
        awaited.set(0);
        frames = null;
        FrameSocket.close(socket);
    }

    /** Returns the nanoseconds since the last reply, at least 1. Only the thread that calls may use this method. */
    long sinceReplyNanos() {
        return Math.max(1, System.nanoTime() - repliedAt);
    }

    private void connect() throws IOException {
        Endpoint to = address.get();
        Socket opened = connect(to);
        opened.setTcpNoDelay(true);
        frames = new FrameSocket(tls.isPresent() ? tls.get().connect(opened, to) : opened);
    }

    /** Connects to the first address of the host that accepts. */
    private Socket connect(Endpoint to) throws IOException {
        Iterator<InetAddress> left = names.await(to.host(), connectMillis).iterator();
        while (true) {
            Socket opened = new Socket(Proxy.NO_PROXY);
            InetAddress next = left.next();
            remote = next;
            socket = opened;
            names.watch(to.host(), onLookUp);
            if (closed) { // after the assignments: either this thread or close() finds the other's change
                close();
                throw new IOException("the link is closed");
            }
            try {
                opened.connect(new InetSocketAddress(next, to.port()), connectMillis);
                return opened;
            } catch (IOException e) {
                FrameSocket.close(opened);
                if (!left.hasNext()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Closes a silent connection to an address that the peer has left. The timeout of a call may be minutes. A
     * connection that works stays, because a name service may return another of several addresses each time.
     */
    private void abortIfMoved(List<InetAddress> addresses) {
        Socket open = socket; // must be read first: it is never newer than the address
        if (open != null && !addresses.contains(remote) && System.nanoTime() - usedAt > MOVED_NANOS) {
            FrameSocket.close(open);
        }
    }

    /** Fails the current call if its timeout has passed. A socket has no timeout for a write that blocks. */
    void abortIfOverdue(long nowNanos) {
        if (awaited.get() > 0 && nowNanos - deadline > 0) {
            FrameSocket.close(socket);
        }
    }

    /** Fails the current call and all later ones. */
    @Override
    public void close() {
        closed = true;
        names.unwatch(onLookUp);
        FrameSocket.close(socket);
    }
}
