// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

/**
 * Sizes and stalls of a store.
 *
 * @param memoryBytes memory outside the heap, for memtables and cached blocks
 * @param pendingCompactionBytes estimate of the data that compactions still have to rewrite
 * @param stalls number of times that the store has delayed or stopped writes since it was opened
 */
public record StoreStatistics(long fileBytes, long memoryBytes, long pendingCompactionBytes, long stalls) {
    /** Statistics of a store that has no files. */
    public static final StoreStatistics NONE = new StoreStatistics(0, 0, 0, 0);
}
