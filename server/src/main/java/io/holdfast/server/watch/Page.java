// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import com.google.protobuf.ByteString;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches of a range of revisions, in order. A page lacks no event that its readers watch. Immutable.
 *
 * @param after the exclusive start of the range
 * @param through the inclusive end of the range
 */
record Page(long after, long through, List<EncodedBatch> batches) {
    /** Number of events after which one read examines no further batch. */
    private static final int EXAMINED_EVENTS = 4_096;

    /**
     * Result of a read.
     *
     * @param batches the matching events, as elements of {@code WatchResponse.batches}
     * @param bytes the sum of their sizes
     * @param through the revision up to which the read is complete
     * @param examined the number of events that the read has examined
     */
    record Excerpt(List<ByteString> batches, int bytes, long through, int examined) {}

    /** Returns whether the page has the events that directly follow a revision. */
    boolean continues(long position) {
        return after <= position && position < through;
    }

    /** Returns the index of the first batch with an event after a revision; the number of batches if there is none. */
    int indexAfter(long position) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (batches.get(middle).revision() <= position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the next matching events, in whole batches. If the first matching batch exceeds {@code maxBytes}, the
     * excerpt has only that batch, and ends at its revision.
     *
     * @param position a revision that this page {@linkplain #continues continues}
     * @param limit the revision at which the read ends at the latest; it is between two batches
     */
    Excerpt read(WatchFilter filter, long position, long limit, int maxBytes) {
        List<ByteString> selected = new ArrayList<>();
        int bytes = 0;
        int examined = 0;
        long reached = position;
        for (int i = indexAfter(position); i < batches.size() && batches.get(i).revision() <= limit; i++) {
            EncodedBatch batch = batches.get(i);
            if (examined >= EXAMINED_EVENTS) {
                return new Excerpt(selected, bytes, reached, examined);
            }
            ByteString part = batch.select(filter, position);
            examined += batch.events().size();
            if (bytes + part.size() > maxBytes) {
                return bytes == 0
                        ? new Excerpt(List.of(part), part.size(), batch.revision(), examined)
                        : new Excerpt(selected, bytes, reached, examined);
            }
            if (!part.isEmpty()) {
                selected.add(part);
                bytes += part.size();
            }
            reached = batch.revision();
        }
        return new Excerpt(selected, bytes, Math.min(through, limit), examined);
    }

    /** Returns an estimate of the bytes that the batches use on the heap. */
    long weight() {
        return batches.stream().mapToLong(EncodedBatch::weight).sum();
    }
}
