// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Size of the entries that a node has applied since its last snapshot, and the time spent on them. Safe for any thread.
 */
public final class SinceSnapshot {
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong applyNanos = new AtomicLong();

    SinceSnapshot() {}

    /** Returns the bytes of the entries since the last snapshot that Ratis has received. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns the nanoseconds spent on the entries since the last snapshot, including local ones. */
    public long applyNanos() {
        return applyNanos.get();
    }

    void applied(long entryBytes, long nanos) {
        bytes.addAndGet(entryBytes);
        applyNanos.addAndGet(nanos);
    }

    /** Returns an action that subtracts the entries so far. The caller runs it when a snapshot of them is complete. */
    Runnable begin(boolean isLocal) {
        long coveredBytes = isLocal ? 0 : bytes();
        long coveredNanos = applyNanos();
        return () -> applied(-coveredBytes, -coveredNanos);
    }

    void clear() {
        bytes.set(0);
        applyNanos.set(0);
    }
}
