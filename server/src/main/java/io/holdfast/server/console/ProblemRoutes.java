// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.GetUsageRequest;
import io.holdfast.protocol.v1.ObjectProblems;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.QueueDetail;
import io.holdfast.protocol.v1.QueueTrend;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.protocol.v1.WaitGraph;
import io.holdfast.server.admin.NodeOperations;
import io.holdfast.statemachine.ContainerEntries;
import io.holdfast.statemachine.StateCursor;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Routes that find problems of objects, and follow queues over time. */
final class ProblemRoutes {
    private static final int LISTED = 10;

    /** Number of the longest queues whose growth is followed. */
    private static final int FOLLOWED = 1_000;

    private final NodeOperations operations;
    private final QueueTrends trends = new QueueTrends();

    ProblemRoutes(NodeOperations operations) {
        this.operations = operations;
    }

    ObjectProblems problems(ApiCall call) throws IOException {
        try (StateCursor cursor = operations.raft().state().openCursor()) {
            long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            WaitGraph waits = cursor.waitGraph();
            List<PrefixUsage> prefixes = cursor.version() < ClusterVersions.QUOTAS
                    ? List.of()
                    : usage(call).getPrefixesList();
            return cursor.readAs(call.login().caller(), state -> {
                List<DeadlockLink> deadlocked = waits.getDeadlockedList().stream()
                        .filter(link -> state.mayInspect(link.getObject()))
                        .toList();
                List<QueueTrend> growing = state.longestQueues(FOLLOWED).stream()
                        .map(queue -> trends.observe(queue, now))
                        .filter(trend -> trend.getGrowth() > 0)
                        .sorted(Comparator.comparingLong(QueueTrend::getGrowth).reversed())
                        .limit(LISTED)
                        .toList();
                return ObjectProblems.newBuilder()
                        .addAllFindings(Findings.ofObjects(deadlocked, prefixes))
                        .addAllLongestLocks(state.longestLocks(LISTED))
                        .addAllGrowingQueues(growing)
                        .setIncomplete(waits.getIncomplete() || state.isIncomplete())
                        .build();
            });
        }
    }

    UsageReport usage(ApiCall call) throws IOException {
        return operations.usage(call.login().user(), GetUsageRequest.getDefaultInstance());
    }

    QueueDetail queue(ApiCall call) throws IOException {
        long id = call.id("id");
        return call.read(operations.raft(), state -> {
            long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            QueueDetail.Builder detail = QueueDetail.newBuilder().setTrend(trends.observe(state.queue(id), now));
            if (state.rights(id).getRead()) {
                var first = new ContainerEntries(state, id, Right.RIGHT_READ).page("", 1);
                for (var oldest : first.entries()) {
                    detail.setOldest(ContentRoutes.show(oldest, true))
                            .setOldestMinAgeMillis(
                                    trends.minAge(id, oldest.key().getInteger(), now));
                }
            }
            long deadLetter = state.inspect(id, "").getParameters().getQueue().getDeadLetter();
            if (deadLetter != 0 && state.mayInspect(deadLetter)) {
                detail.setDeadLetter(state.inspect(deadLetter, ""));
            }
            return detail.build();
        });
    }
}
