// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.concurrent.CompletableFuture;

/** The replicated log, as its leader appends to it. */
public interface ReplicatedLog {
    /**
     * Appends a batch as one entry. One thread calls this method, so the order of the calls is the order of the
     * entries.
     *
     * <p>The future completes after this node has applied the entry, on a thread that must not block. It fails if the
     * outcome is not certain: the entry may be applied nevertheless.
     */
    CompletableFuture<Void> append(LogBatch batch);

    /**
     * Confirms that this node still leads, and then lets the listener of a batch without items read the state. The log
     * may append the batch for this purpose. No other batch may be in flight until the future completes.
     */
    default CompletableFuture<Void> confirm(LogBatch batch) {
        return append(batch);
    }

    /**
     * Confirms without any disk that no later leader was elected before this call. Batches may be in flight. The future
     * fails if the log cannot confirm that now, or if this method is called again.
     */
    default CompletableFuture<Void> confirmTerm() {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("this log confirms only batches"));
    }

    /** Returns the nanoseconds of a round trip to the nearest majority, without disks; 0 on a fast network. */
    default long networkNanos() {
        return 0;
    }
}
