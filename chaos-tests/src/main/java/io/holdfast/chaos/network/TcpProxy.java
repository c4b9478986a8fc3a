// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import io.holdfast.server.config.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Forwards the connections of one party to one port of a node, or to several nodes in turn. One thread controls it. */
final class TcpProxy {

    private final Supplier<Endpoint> target;
    private final Link forward;
    private final Link backward;
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
    private Endpoint address;
    private @Nullable Listener listener;

    /** Port at the previous address. Nothing accepts its connections, so their callers receive no answer. */
    private @Nullable ServerSocket vacated;

    private record Listener(ServerSocket socket, CompletableFuture<Void> ended) {}

    /** @param target returns the target of the next connection; the thread that accepts connections calls it */
    TcpProxy(Endpoint address, Supplier<Endpoint> target, Link forward, Link backward) {
        this.address = address;
        this.target = target;
        this.forward = forward;
        this.backward = backward;
    }

    /** Opens or closes the port. A closed port refuses connections, like that of a process that has ended. */
    void listen(boolean isOpen) {
        try {
            if (isOpen && listener == null) {
                ServerSocket socket = bind();
                listener =
                        new Listener(socket, CompletableFuture.runAsync(() -> accept(socket), TcpProxy::startThread));
            } else if (!isOpen && listener != null) {
                listener.socket().close();
                listener.ended().join(); // the port is in use until the thread has left accept
                listener = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the proxy at " + address + " failed", e);
        }
    }

    private ServerSocket bind() throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(address.host(), address.port()));
        return socket;
    }

    /** Moves the port to another host. The old address and its connections stay silent until {@link #endSilence}. */
    void moveTo(String host) throws IOException {
        listen(false);
        connections().forEach(ProxiedConnection::halfOpen);
        vacated = bind();
        address = new Endpoint(host, address.port());
        listen(true);
    }

    /** Resets the silent connections, and closes the port at the previous address. */
    void endSilence() {
        connections().stream().filter(ProxiedConnection::isSilent).forEach(ProxiedConnection::reset);
        try {
            if (vacated != null) {
                vacated.close();
                vacated = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the proxy at " + address + " failed", e);
        }
    }

    private void accept(ServerSocket socket) {
        try {
            while (true) {
                ProxiedConnection connection = new ProxiedConnection(socket.accept());
                connections.removeIf(ProxiedConnection::isClosed);
                connections.add(connection);
                Endpoint to = target.get();
                startThread(() -> connection.run(to, forward, backward));
            }
        } catch (IOException e) {
            // The port was closed.
        }
    }

    /** Returns the open connections. */
    List<ProxiedConnection> connections() {
        return connections.stream().filter(connection -> !connection.isClosed()).toList();
    }

    static void startThread(Runnable task) {
        Thread thread = new Thread(task, "proxy");
        thread.setDaemon(true);
        thread.start();
    }
}
