// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.Random;

/**
 * Finds ports of the loopback interface that no process listens on, for temporary clusters.
 *
 * <p>The ports are below the range that operating systems use for outgoing connections (32768 and up on Linux).
 * Otherwise a client's connection could use the port of a node that is stopped, and the node could not start again.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int LAST = 29_999;

    /** JVMs that run tests side by side use different ports, because the port of a stopped node seems to be free. */
    private static final int SHARES = 8;

    private static int last = new Random().nextInt(FIRST, LAST);
    private static final int SHARE = Integer.getInteger("forkNumber", last) % SHARES;

    private FreePorts() {}

    /**
     * Returns an endpoint that was free a moment ago. A port returns only after all others, because its node may not
     * have started yet. Another process may still use it first.
     *
     * @throws IllegalStateException if no port is free
     */
    public static synchronized Endpoint next() {
        for (int tried = FIRST; tried <= LAST; tried++) {
            last = last == LAST ? FIRST : last + 1;
            Endpoint endpoint = new Endpoint("127.0.0.1", last);
            if (last % SHARES == SHARE && isFree(endpoint)) {
                return endpoint;
            }
        }
        throw new IllegalStateException("There is no free port from " + FIRST + " to " + LAST + " on this machine.");
    }

    private static boolean isFree(Endpoint endpoint) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(endpoint.resolve());
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
