// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.Owner;
import io.holdfast.protocol.v1.WaitGraph;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.ParkedRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds the wait-for graph of all locks, for operators. Unlike {@link DeadlockDetector}, it includes waits with a
 * timeout, and locks that another thread may release. So a cycle in it may still end by itself.
 */
public final class LockWaitGraph {
    /** Maximum number of waits that are read. */
    private static final int EXAMINED = 10_000;

    /** Maximum number of waits in each list of the result. */
    private static final int LISTED = 100;

    private record Party(long session, long tag) {
        static final Comparator<Party> ORDER =
                Comparator.comparingLong(Party::session).thenComparingLong(Party::tag);

        static Party of(Owner owner) {
            return new Party(owner.getSession(), owner.getTag());
        }
    }

    private LockWaitGraph() {}

    /** Returns the graph of a state. */
    public static WaitGraph of(ReadContext context) {
        List<View.Row<ParkedRow>> parked = context.view().scan(Tables.PARKED, Tables.PARKED.key(), EXAMINED);
        List<DeadlockLink> links = parked.stream()
                .flatMap(row -> links(context, row.row()))
                .limit(EXAMINED)
                .toList();
        Map<Party, Set<Party>> awaited = new TreeMap<>(Party.ORDER);
        links.forEach(link -> awaited.computeIfAbsent(Party.of(link.getWaiter()), party -> new TreeSet<>(Party.ORDER))
                .add(Party.of(link.getHolder())));
        WaitGraph.Builder graph =
                WaitGraph.newBuilder().setIncomplete(parked.size() == EXAMINED || links.size() == EXAMINED);
        int[] steps = {100 * EXAMINED};
        for (DeadlockLink link : links) {
            if (reaches(awaited, Party.of(link.getHolder()), Party.of(link.getWaiter()), steps)) {
                graph.addDeadlocked(link);
            } else if (graph.getWaitingCount() < LISTED) {
                graph.addWaiting(link);
            }
            if (steps[0] <= 0 || graph.getDeadlockedCount() == LISTED) {
                return graph.setIncomplete(true).build();
            }
        }
        return graph.build();
    }

    /** Searches a path, and subtracts its steps from a budget that all searches share. */
    private static boolean reaches(Map<Party, Set<Party>> awaited, Party from, Party to, int[] steps) {
        Deque<Party> open = new ArrayDeque<>(List.of(from));
        Set<Party> seen = new TreeSet<>(Party.ORDER);
        while (!open.isEmpty()) {
            Party party = open.pop();
            steps[0]--;
            if (party.equals(to)) {
                return true;
            }
            if (seen.add(party)) {
                open.addAll(awaited.getOrDefault(party, Set.of()));
            }
        }
        return false;
    }

    /** Returns a link to the holder of the awaited lock, or to each of its first readers. */
    private static Stream<DeadlockLink> links(ReadContext context, ParkedRow parked) {
        View view = context.view();
        ObjectId object = new ObjectId(parked.getObject());
        LockRow lock = LockOwnership.find(view, object);
        if (lock == null || lock.getElection() || !LockOwnership.isOwned(lock)) {
            return Stream.empty();
        }
        List<LockRow> grants = LockOwnership.isFree(lock) ? ReadGrants.oldest(view, lock, LISTED) : List.of(lock);
        WaiterRow waiter = view.require(Tables.WAITERS, Tables.WAITERS.key(object.value(), parked.getTicket()));
        return grants.stream()
                .map(grant -> LockOwnership.link(view, object, lock)
                        .setWaiter(Sessions.owner(view, new SessionId(waiter.getSession()), waiter.getTag()))
                        .setWaitedNanos(context.now() - waiter.getSince())
                        .setHolder(LockOwnership.holder(view, grant))
                        .setHeldNanos(context.now() - grant.getSince())
                        .build());
    }
}
