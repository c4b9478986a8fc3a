// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the permits of each holder as the cluster does: a release returns the permits that were granted before it, and
 * adds any further ones to the semaphore. So the count depends on the order of the outcomes, which a reconnect can
 * change. Their revisions restore it. This class is not thread-safe.
 */
final class PermitCounts<H> {
    /** Number of later outcomes that can arrive before an outcome without changing the count. */
    private static final int MOST_REORDERED = 4_096;

    private final Map<Long, Map<H, Long>> counts = new HashMap<>();
    /** The latest changes, in the order of their revisions. */
    private final Deque<Change<H>> recent = new ArrayDeque<>();

    /**
     * A grant, or a release with a negative number of permits.
     *
     * @param effect the change of the count
     */
    private record Change<H>(long revision, long semaphore, H holder, long permits, long effect) {}

    /** Returns the holders of a semaphore's permits. The caller must not change the map. */
    Map<H, Long> of(long semaphore) {
        return counts.getOrDefault(semaphore, Map.of());
    }

    /** Applies a grant, or a release with a negative number of permits, at its revision. */
    void apply(long revision, long semaphore, H holder, long permits) {
        Deque<Change<H>> later = new ArrayDeque<>(0);
        while (!recent.isEmpty() && recent.getLast().revision() > revision) {
            Change<H> undone = recent.removeLast();
            add(undone.semaphore(), undone.holder(), -undone.effect());
            later.push(undone);
        }
        append(revision, semaphore, holder, permits);
        later.forEach(change -> append(change.revision(), change.semaphore(), change.holder(), change.permits()));
        if (recent.size() > MOST_REORDERED) {
            recent.removeFirst();
        }
    }

    private void append(long revision, long semaphore, H holder, long permits) {
        long held = of(semaphore).getOrDefault(holder, 0L);
        long effect = Math.max(permits, -Math.max(0, held));
        recent.add(new Change<>(revision, semaphore, holder, permits, effect));
        add(semaphore, holder, effect);
    }

    /** Removes permits whose return has no revision, or as many as the holder has. */
    void remove(long semaphore, H holder, long permits) {
        add(semaphore, holder, -Math.min(permits, of(semaphore).getOrDefault(holder, 0L)));
    }

    /** Changes a count by any amount. */
    void add(long semaphore, H holder, long permits) {
        if (permits != 0) {
            Map<H, Long> holders = counts.computeIfAbsent(semaphore, absent -> new HashMap<>());
            holders.merge(holder, permits, (a, b) -> a + b == 0 ? null : a + b);
            if (holders.isEmpty()) {
                counts.remove(semaphore);
            }
        }
    }
}
