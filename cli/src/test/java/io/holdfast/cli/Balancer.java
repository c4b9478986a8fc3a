// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/** TCP balancer on loopback. The test chooses the node for each connection, and can disturb the connections. */
final class Balancer implements AutoCloseable {
    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Link> open = new CopyOnWriteArrayList<>();
    private volatile IntSupplier ports;

    /** Delay of each of the first three answers of a connection. */
    volatile long handshakeNanos;

    /** Delay of each request for a relay. */
    volatile long relayNanos;

    /** Connection of a client. */
    static final class Link {
        private final Socket client;
        private final Socket node = new Socket();
        volatile boolean dropsRequests;
        volatile boolean dropsAnswers;
        /** Time that each 8 KiB to the node take. */
        volatile long requestNanos;

        private Link(Socket client) {
            this.client = client;
        }

        void close() {
            try {
                client.close();
                node.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** @param ports returns the port of the node for the next connection */
    Balancer(IntSupplier ports) throws IOException {
        this.ports = ports;
        start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    void choose(IntSupplier next) {
        ports = next;
    }

    /** Returns the open connections, beginning with the oldest. */
    List<Link> links() {
        return List.copyOf(open);
    }

    void cut() {
        open.forEach(Link::close);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "balancer");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                connect(new Link(listening.accept()));
            }
        } catch (IOException closed) {
            cut();
        }
    }

    private void connect(Link link) {
        try {
            link.node.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.getAsInt()));
            link.node.setTcpNoDelay(true);
            link.client.setTcpNoDelay(true);
            open.add(link);
            start(() -> pass(link, link.client, link.node));
            start(() -> pass(link, link.node, link.client));
        } catch (IOException refused) {
            link.close();
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same socket
    private void pass(Link link, Socket from, Socket to) {
        boolean isRequest = from == link.client;
        byte[] buffer = new byte[8 << 10];
        try {
            for (int count, reads = 0; (count = from.getInputStream().read(buffer)) > 0; reads++) {
                LockSupport.parkNanos(isRequest || reads >= 3 ? 0 : handshakeNanos);
                LockSupport.parkNanos(isRequest && reads == 0 && buffer[0] == 'C' ? relayNanos : 0); // CONNECT
                if (!(isRequest ? link.dropsRequests : link.dropsAnswers)) {
                    to.getOutputStream().write(buffer, 0, count);
                }
                LockSupport.parkNanos(isRequest ? link.requestNanos : 0);
            }
        } catch (IOException e) {
            // One end has closed the connection.
        } finally {
            open.remove(link);
            link.close();
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
