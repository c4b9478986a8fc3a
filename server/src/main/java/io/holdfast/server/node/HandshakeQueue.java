// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * New connections of one event loop that wait for their handshakes. The loop begins a few in each turn, so that it
 * serves its open connections in between.
 *
 * <p>The newest connection comes first. A client that gets no answer soon connects again, so in the order of arrival an
 * overloaded node would answer only connections that their clients have given up, and would never catch up.
 *
 * <p>The queue has at most one entry for each open connection. Only its event loop may use it.
 */
final class HandshakeQueue {
    static final int PER_TURN = 4;

    private final Executor nextTurn;
    private final TreeMap<Long, Runnable> waiting = new TreeMap<>();
    private long added;
    private int begunInTurn;

    /** @param nextTurn runs a task on the event loop, after the connections that are ready now */
    HandshakeQueue(Executor nextTurn) {
        this.nextTurn = nextTurn;
    }

    /** Returns whether a handshake may begin at once, and counts it if so. */
    boolean tryBegin() {
        if (begunInTurn == PER_TURN) {
            return false;
        }
        if (begunInTurn++ == 0) {
            nextTurn.execute(this::turn);
        }
        return true;
    }

    /** Adds a handshake after {@link #tryBegin} has failed. Returns the action that removes it. */
    Runnable add(Runnable begin) {
        long position = added++;
        waiting.put(position, begin);
        return () -> waiting.remove(position);
    }

    private void turn() {
        begunInTurn = 0;
        while (!waiting.isEmpty() && tryBegin()) {
            waiting.pollLastEntry().getValue().run();
        }
    }
}
