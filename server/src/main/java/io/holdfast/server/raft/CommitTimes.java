// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Samples of the commit index over time, which convert a lag in entries into a lag in time. Safe for any thread. */
final class CommitTimes {
    private static final int MAX_SAMPLES = 1_024;

    /** Time at which each index was first observed as committed. */
    private final NavigableMap<Long, Long> samples = new TreeMap<>();

    /** Adds a sample, and drops those of entries that all members have. */
    synchronized void add(long committed, long confirmedByAll, long nanos) {
        samples.headMap(confirmedByAll, true).clear();
        samples.putIfAbsent(committed, nanos);
        if (samples.size() > MAX_SAMPLES) {
            // The oldest sample stays, because it has the lag of a member that is down.
            samples.remove(samples.higherKey(samples.firstKey()));
        }
    }

    /** Returns a lower bound on the nanoseconds since the entry after this one was committed. */
    synchronized long lagNanos(long confirmed, long nanos) {
        Map.Entry<Long, Long> next = samples.higherEntry(confirmed);
        return next == null ? 0 : nanos - next.getValue();
    }
}
