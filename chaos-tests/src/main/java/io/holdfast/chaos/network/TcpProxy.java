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
import org.jspecify.annotations.Nullable;

/** Forwards the connections of one party to one port of a node. One thread controls it. */
final class TcpProxy {

    private final Endpoint address;
    private final Endpoint target;
    private final Link forward;
    private final Link backward;
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
    private @Nullable Listener listener;

    private record Listener(ServerSocket socket, CompletableFuture<Void> ended) {}

    TcpProxy(Endpoint address, Endpoint target, Link forward, Link backward) {
        this.address = address;
        this.target = target;
        this.forward = forward;
        this.backward = backward;
    }

    /** Opens or closes the port. A closed port refuses connections, like that of a process that has ended. */
    void listen(boolean isOpen) {
        try {
            if (isOpen && listener == null) {
                ServerSocket socket = new ServerSocket();
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(address.host(), address.port()));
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

    private void accept(ServerSocket socket) {
        try {
            while (true) {
                ProxiedConnection connection = new ProxiedConnection(socket.accept());
                connections.removeIf(ProxiedConnection::isClosed);
                connections.add(connection);
                startThread(() -> connection.run(target, forward, backward));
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
