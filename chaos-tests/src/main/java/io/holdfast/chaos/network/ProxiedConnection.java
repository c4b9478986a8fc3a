// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import io.holdfast.server.config.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;

/** Pair of sockets between which a proxy copies bytes. */
final class ProxiedConnection {

    private final Socket caller;
    private final Socket callee = new Socket();

    /** True if the connection lost bytes or one of its ends. It forwards nothing from then on, not even its end. */
    private volatile boolean silent;

    private final AtomicLong carried = new AtomicLong();

    ProxiedConnection(Socket caller) {
        this.caller = caller;
    }

    /** Connects to the target, and copies bytes until the connection ends. */
    void run(Endpoint target, Link forward, Link backward) {
        try {
            callee.connect(new InetSocketAddress(target.host(), target.port()));
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
        } catch (IOException e) {
            reset();
            return;
        }
        TcpProxy.startThread(() -> copy(callee, caller, backward));
        copy(caller, callee, forward);
    }

    private void copy(Socket from, Socket to, Link link) {
        byte[] buffer = new byte[32 << 10];
        try {
            InputStream in = from.getInputStream();
            for (int bytes = in.read(buffer); bytes >= 0; bytes = in.read(buffer)) {
                carried.addAndGet(bytes);
                if (!link.carry(caller, bytes)) {
                    silent = true;
                } else if (!silent) {
                    to.getOutputStream().write(buffer, 0, bytes);
                }
            }
        } catch (IOException e) {
            // A reset ends the connection like an orderly close.
        }
        if (!link.carry(caller, 0)) { // the end of a connection travels over the link too
            silent = true;
        } else if (!silent) {
            close(to, false);
            close(from, false);
        }
    }

    /** Returns the bytes that both ends have sent since the last call. */
    long takeBytes() {
        return carried.getAndSet(0);
    }

    /** Drops all further bytes. Both ends stay open. */
    void silence() {
        silent = true;
    }

    /** Resets the callee's end. The caller's end stays open and silent. */
    void halfOpen() {
        silent = true;
        close(callee, true);
    }

    void reset() {
        close(caller, true);
        close(callee, true);
    }

    boolean isSilent() {
        return silent;
    }

    boolean isClosed() {
        return caller.isClosed();
    }

    private static void close(Socket socket, boolean withReset) {
        try (socket) {
            socket.setSoLinger(withReset, 0);
        } catch (IOException e) {
            // The socket is closed already.
        }
    }
}
