// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import io.holdfast.statemachine.store.EncodedRows;
import io.holdfast.statemachine.store.StoreMemory;
import java.util.Map;

/**
 * Memory of a node's process, from which the sizes of its caches and buffers follow. The heap is half of it.
 *
 * @param isStated false if the budget is only derived from the heap; no limit of the configuration changes then
 */
public record MemoryBudget(long bytes, boolean isStated) {
    public static final MemoryBudget DEFAULT = new MemoryBudget(1L << 30, false);

    public static final String VARIABLE = "HOLDFAST_MEMORY";
    private static final String HEAP = "holdfast.node-heap";
    private static final long MIB = 1 << 20;
    public static final long MIN_BYTES = 512 * MIB;
    public static final long MAX_BYTES = 1L << 40;

    /** Part of a budget that cannot shrink: the JVM, its compiled code, and room for the largest requests. */
    private static final long FIXED_BYTES = 384 * MIB;

    /** Room of the default budget for {@link EncodedRows}: about 650,000 small entries of dicts. */
    private static final long DEFAULT_ENCODED_BYTES = 80 * MIB;

    /** Declares that the heap belongs to one node. Otherwise, as in tests, its size says nothing about the budget. */
    public static void claimHeap() {
        long step = 32 * MIB; // some collectors report the heap without a survivor space
        System.setProperty(HEAP, Long.toString((Runtime.getRuntime().maxMemory() + step - 1) / step * step));
    }

    /** Returns the budget that an environment states, or else the one that follows from the heap. */
    public static MemoryBudget of(Map<String, String> environment) {
        Long heap = Long.getLong(HEAP);
        String text = environment.getOrDefault(VARIABLE, "").strip();
        if (text.isEmpty()) {
            return heap == null ? DEFAULT : new MemoryBudget(2 * heap, false);
        }
        long stated = UnitParser.size(text)
                .filter(size -> size >= MIN_BYTES && size <= MAX_BYTES)
                .orElseThrow(() ->
                        new ConfigException(VARIABLE + " is '" + text + "'; write a size from 512MiB to 1024GiB"));
        return new MemoryBudget(heap == null ? stated : Math.min(stated, 2 * heap), true);
    }

    public StoreMemory store() {
        // A large heap alone does not show that there is memory beside it.
        long spare = isStated ? Math.max(0, bytes - DEFAULT.bytes) : 0;
        long encoded = (bytes >= DEFAULT.bytes ? DEFAULT_ENCODED_BYTES : 0) + spare / 4;
        return new StoreMemory(percent(), Math.min(encoded, EncodedRows.MAX_BYTES));
    }

    /** Returns the heap for entries of the Raft log, including the open segment of 16 MiB. */
    public long logCacheBytes() {
        return Math.min(64, 16 + Math.max(16, 32L * percent() / 100)) * MIB;
    }

    /** Returns the default of {@code limits.queued-bytes}. A longer queue would only add latency. */
    long queuedBytes() {
        return limit(16, 8, 16) * MIB;
    }

    /** Returns the default of {@code limits.unsent-bytes}. */
    long unsentBytes() {
        return limit(64, 16, 4_096) * MIB;
    }

    /** Returns the default of {@code limits.stale-reads}. */
    int staleReads() {
        return limit(NodeConfig.Counts.DEFAULT.staleReads(), 1, 1_024);
    }

    private int limit(int byDefault, int min, int max) {
        return isStated ? Math.max(min, Math.min(max, byDefault * percent() / 100)) : byDefault;
    }

    private int percent() {
        return (int)
                (bytes >= DEFAULT.bytes
                        ? 100 * Math.min(bytes, MAX_BYTES) / DEFAULT.bytes
                        : 100 * (Math.max(bytes, MIN_BYTES) - FIXED_BYTES) / (DEFAULT.bytes - FIXED_BYTES));
    }
}
