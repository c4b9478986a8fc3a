// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.metrics.WaitTracker;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Bounds the threads and the heap that requests of other nodes occupy while the disk hangs. Safe for any thread.
 */
final class RequestLimit {
    /** Maximum of requests in Ratis. It holds its lock while it writes a vote, and each heartbeat waits for it. */
    static final int THREADS = 32;

    /** Maximum of entries that a node with a stalled store accepts. Ratis keeps unapplied ones in the heap. */
    static final long UNAPPLIED_BYTES = 32L << 20;

    /** Estimated heap of an entry without its content. */
    private static final int ENTRY_BYTES = 1_024;

    private final Semaphore permits = new Semaphore(THREADS);
    private final WaitTracker waits;
    private final Stalls stalls;
    private final AtomicLong unapplied = new AtomicLong();
    private final Duration patience;

    /** @param patience time before a refusal; the sender would repeat its request at once */
    RequestLimit(WaitTracker waits, Stalls stalls, Duration patience) {
        this.stalls = stalls;
        this.waits = waits;
        this.patience = patience;
    }

    /** Counts entries that have arrived, or throws if this node must not accept them. */
    void accept(int entries, int bytes) throws IOException {
        if (!stalls.isApplyingBlocked()) {
            unapplied.set(0);
        } else if (unapplied.addAndGet((long) entries * ENTRY_BYTES + bytes) > UNAPPLIED_BYTES) {
            Uninterruptibles.sleepUninterruptibly(patience);
            throw new IOException("this node accepts no more entries until its store continues; check its disk");
        }
    }

    <T> T run(CheckedSupplier<T, IOException> request) throws IOException {
        if (!Uninterruptibles.tryAcquireUninterruptibly(permits, patience)) {
            throw new IOException(THREADS + " earlier requests still wait on this node; check its disk");
        }
        WaitTracker.Wait wait = waits.begin();
        try {
            return request.get();
        } finally {
            wait.end();
            permits.release();
        }
    }
}
