// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.tls.PortTls;
import io.holdfast.tls.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections of other nodes. Each connection has a thread that passes its requests to a handler. */
final class PeerServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);

    /** Maximum of connections. The leader uses two, and a candidate one. */
    static final int MAX_CONNECTIONS = 64;

    /** Time after which a connection without a request is closed. */
    private static final int IDLE_MILLIS = 60_000;

    private static final long ACCEPT_PAUSE_NANOS = 100_000_000;

    private final ServerSocket listening = new ServerSocket();
    private final Handler handler;
    private final Optional<PortTls> tls;
    private final String node;

    /**
     * Open connections, with the time of their last request; without a request, with a time long before their start.
     */
    private final Map<Socket, Long> lastUsed = new ConcurrentHashMap<>();

    /** Processes requests. It may block. */
    interface Handler {
        /**
         * Returns the reply.
         *
         * @param isSender tests whether the certificate of the connection names a node; always true without TLS
         * @param repliedAt {@link System#nanoTime} before the previous reply on the connection; empty if there is none
         */
        CompletableFuture<? extends MessageLite> handle(
                FrameSocket.Frame request, Predicate<String> isSender, OptionalLong repliedAt) throws IOException;
    }

    PeerServer(String node, InetSocketAddress address, Optional<PortTls> tls, Handler handler) throws IOException {
        this.tls = tls;
        this.node = node;
        this.handler = handler;
        try {
            listening.setReuseAddress(true);
            listening.bind(address, MAX_CONNECTIONS);
        } catch (IOException e) {
            listening.close();
            throw e;
        }
        startThread("peers-", this::acceptAll);
    }

    int port() {
        return listening.getLocalPort();
    }

    private void startThread(String prefix, Runnable task) {
        NodeThreads.create(prefix + node, task).start();
    }

    private void acceptAll() {
        while (!listening.isClosed()) {
            try {
                Socket socket = listening.accept();
                makeRoom();
                lastUsed.put(socket, System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS));
                startThread("peer-", () -> serve(socket));
            } catch (IOException e) { // closed, or without file descriptors
                LOG.debug("connection not accepted", e);
                LockSupport.parkNanos(ACCEPT_PAUSE_NANOS);
            }
        }
    }

    /** Closes the least recently used connection at the limit. Silent connections must not exclude the leader. */
    private void makeRoom() {
        if (lastUsed.size() >= MAX_CONNECTIONS) {
            lastUsed.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .ifPresent(this::disconnect);
        }
    }

    private void disconnect(Socket socket) {
        lastUsed.remove(socket);
        FrameSocket.close(socket);
    }

    private void serve(Socket socket) {
        try {
            socket.setTcpNoDelay(true);
            Socket secured = tls.isPresent() ? tls.get().accept(socket) : socket;
            Predicate<String> isSender = senderOf(secured);
            socket.setSoTimeout(IDLE_MILLIS);
            FrameSocket frames = new FrameSocket(secured);
            CompletableFuture<OptionalLong> replied = CompletableFuture.completedFuture(OptionalLong.empty());
            while (!listening.isClosed()) {
                FrameSocket.Frame request = frames.read();
                // a peer that reads no replies must not occupy more and more threads
                OptionalLong repliedAt = replied.join();
                lastUsed.replace(socket, System.nanoTime());
                replied = handle(request, isSender, repliedAt)
                        .handle((reply, failure) -> reply(socket, frames, reply, failure));
            }
        } catch (IOException e) {
            LOG.debug("peer disconnected address={} cause={}", socket.getRemoteSocketAddress(), e.toString());
        } finally {
            disconnect(socket);
        }
    }

    private static Predicate<String> senderOf(Socket socket) throws IOException {
        if (!(socket instanceof SSLSocket secure)) {
            return node -> true;
        }
        return Certificates.nodesOf((X509Certificate) secure.getSession().getPeerCertificates()[0]);
    }

    private CompletableFuture<? extends MessageLite> handle(
            FrameSocket.Frame request, Predicate<String> isSender, OptionalLong repliedAt) {
        try {
            return handler.handle(request, isSender, repliedAt);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Sends a reply, and returns a time before the peer has received it. */
    private OptionalLong reply(
            Socket socket, FrameSocket frames, @Nullable MessageLite reply, @Nullable Throwable failure) {
        long before = System.nanoTime();
        try {
            if (reply != null) {
                frames.write(FrameType.REPLY, reply.toByteArray());
            } else {
                frames.write(FrameType.FAILURE, String.valueOf(failure).getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            disconnect(socket);
        }
        return OptionalLong.of(before);
    }

    @Override
    public void close() {
        FrameSocket.close(listening);
        lastUsed.keySet().forEach(this::disconnect);
    }
}
