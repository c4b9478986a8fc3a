// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.HistoryState;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Last batches that this node has applied. Only the applying thread changes them. Readers need no lock: each has an
 * immutable {@link Head}, because the array only gets further elements, and trimming copies it.
 */
final class RecentBatches {
    /** Maximum weight of the batches, apart from those of the last entry. */
    static final long BYTES = 8 << 20;

    private static final int MIN_CAPACITY = 64;

    /** State after an entry, and the last batches up to its revision. */
    record Head(HistoryState state, Page page) {}

    private EncodedBatch[] batches = new EncodedBatch[0];
    private int count;
    private long weight;
    private long after;
    private volatile Head head = new Head(new HistoryState(0, Map.of(), 0, 0), new Page(0, 0, List.of()));

    /** Returns the newest head. Any thread may call this method. */
    Head head() {
        return head;
    }

    /** Drops all batches, and continues after a state. */
    void reset(HistoryState state) {
        batches = new EncodedBatch[0];
        count = 0;
        weight = 0;
        after = state.revision();
        publish(state, List.of());
    }

    /** Adds the batches of the entry that has led to a state. */
    void append(HistoryState state, List<Batch> added) {
        if (added.isEmpty()) {
            publish(state, head.page().batches());
            return;
        }
        if (weight > BYTES) {
            trim();
        }
        if (count + added.size() > batches.length) {
            batches = Arrays.copyOf(batches, Math.max(MIN_CAPACITY, 2 * (count + added.size())));
        }
        for (Batch batch : added) {
            EncodedBatch encoded = new EncodedBatch(batch);
            batches[count++] = encoded;
            weight += encoded.weight();
        }
        publish(state, Arrays.asList(batches).subList(0, count));
    }

    /** Drops a quarter at once, so that the copy is rare. */
    private void trim() {
        int dropped = 0;
        while (weight > BYTES / 4 * 3) {
            weight -= batches[dropped].weight();
            after = batches[dropped++].revision();
        }
        batches = Arrays.copyOfRange(batches, dropped, batches.length + dropped);
        count -= dropped;
    }

    private void publish(HistoryState state, List<EncodedBatch> kept) {
        head = new Head(state, new Page(after, state.revision(), kept));
    }
}
