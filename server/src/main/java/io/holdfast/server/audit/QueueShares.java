// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

/** Divides the queue of audit events, so that a flood of one user costs others no event. Safe for any thread. */
final class QueueShares {
    /** Length of the queue up to which it takes each event. */
    private static final int COMMON = 3_072;

    /** Number of its own events up to which a user may use the {@link #RESERVE}. */
    private static final int SHARE = 128;

    /** Size of each of two further parts of the queue: one for users within their share, and one for actions. */
    private static final int RESERVE = 1_024;

    private final Multiset<String> queued = HashMultiset.create();

    /** Counts an event, and returns true; or returns false if the queue has no room for it. */
    synchronized boolean tryAdd(String owner, boolean isAction) {
        int room = COMMON + (isAction ? 2 * RESERVE : queued.count(owner) < SHARE ? RESERVE : 0);
        return queued.size() < room && queued.add(owner);
    }

    synchronized void remove(String owner) {
        queued.remove(owner);
    }
}
