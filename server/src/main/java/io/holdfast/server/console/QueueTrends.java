// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import com.google.common.cache.CacheBuilder;
import io.holdfast.protocol.v1.QueueTrend;
import io.holdfast.statemachine.OperatorView.QueueCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Remembers the counters of the queues that requests have read. The state has neither rates nor the times of items,
 * and a node whose console is unused should not scan its queues. Safe for any thread.
 */
final class QueueTrends {
    private static final int QUEUES = 5_000;
    private static final long WINDOW_MILLIS = 60_000;
    private static final long STEP_MILLIS = 5_000;
    private static final int MARKS = 16;

    private record Mark(long millis, long size, long stored, long lastId, long added) {}

    private final Map<Long, List<Mark>> marks = CacheBuilder.newBuilder()
            .maximumSize(QUEUES)
            .<Long, List<Mark>>build()
            .asMap();

    /** Notes the counters at a monotonic time, and returns their change. */
    synchronized QueueTrend observe(QueueCounts queue, long millis) {
        List<Mark> known = marks.computeIfAbsent(queue.object().getObject(), absent -> new ArrayList<>());
        if (known.isEmpty() || millis - known.get(known.size() - 1).millis() >= STEP_MILLIS) {
            known.add(new Mark(millis, queue.size(), queue.stored(), queue.lastId(), queue.added()));
        }
        if (known.size() > MARKS) { // the first mark stays while it proves the age of an item
            known.remove(queue.size() > 0 && queue.firstId() <= known.get(0).lastId() ? 1 : 0);
        }
        Mark base = known.stream()
                .filter(mark -> millis - mark.millis() >= WINDOW_MILLIS)
                .reduce(known.get(0), (earlier, later) -> later);
        QueueTrend.Builder trend =
                QueueTrend.newBuilder().setObject(queue.object()).setSize(queue.size());
        long window = millis - base.millis();
        long added = queue.added() - base.added();
        if (window > 0 && added >= 0) { // two requests may arrive in another order than they have read the state
            trend.setWindowMillis(window)
                    .setGrowth(queue.size() - base.size())
                    .setAddedPerSecond(1e3 * added / window)
                    .setRemovedPerSecond(1e3 * Math.max(0, base.stored() + added - queue.stored()) / window);
        }
        return trend.build();
    }

    /** Returns a lower bound on the age of an item, in milliseconds. */
    synchronized long minAge(long queue, long item, long millis) {
        return marks.getOrDefault(queue, List.of()).stream()
                .filter(mark -> item <= mark.lastId())
                .mapToLong(mark -> millis - mark.millis())
                .reduce(0, Math::max);
    }
}
