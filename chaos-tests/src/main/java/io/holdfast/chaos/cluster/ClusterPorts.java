// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Random;

/**
 * Finds ports that no process listens on.
 *
 * <p>The ports are below the range that operating systems use for outgoing connections (32768 and up on Linux).
 * Otherwise a client's connection could use the port of a node that is down, and the node could not start again.
 */
public final class ClusterPorts {
    private static final int FIRST = 10_000;
    private static final int LAST = 29_999;
    private static final int ATTEMPTS = 10_000;

    /** JVMs that run tests side by side use different ports, because the port of a stopped node seems to be free. */
    private static final int SHARES = 4;

    private static final int SHARE = Integer.getInteger("holdfast.fork", 0) % SHARES;

    private static int last = new Random().nextInt(FIRST, LAST);

    private ClusterPorts() {}

    /** Returns a port that was free a moment ago, and that recent calls have not returned. */
    public static synchronized int next() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            last = last == LAST ? FIRST : last + 1;
            if (last % SHARES == SHARE && isFree(last)) {
                return last;
            }
        }
        throw new ClusterFaultException("there is no free port between " + FIRST + " and " + LAST);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
