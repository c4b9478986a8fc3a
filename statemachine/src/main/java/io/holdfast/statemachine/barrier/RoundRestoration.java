// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.barrier;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.BarrierRoundRow;
import io.holdfast.statemachine.rows.BarrierRow;
import io.holdfast.statemachine.rows.BarrierWaiter;
import io.holdfast.statemachine.store.CanonicalRows;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;

/**
 * Derives the rounds of a barrier from its waiters. A snapshot of the first release has neither BARRIER_ROUNDS nor the
 * last ticket of the running round. Without them, no party would run its action, or pass after it.
 */
final class RoundRestoration {
    private RoundRestoration() {}

    /** Returns the row of a barrier as the rules need it, whichever release has written it. */
    static BarrierRow current(ApplyContext context, ObjectId object, BarrierRow stored) {
        BarrierRow barrier =
                context.isMigrating() && stored.hasBroken() ? CanonicalRows.of(stored, object.value()) : stored;
        if (stored.getRounds() != 0) {
            return barrier;
        }
        BarrierRow numbered = barrier.toBuilder().setRounds(object.value()).build();
        // The work is not counted, because a replica that has applied the waits again does not do it.
        return context.isMigrating() || context.version() == ClusterVersions.FIRST
                ? context.rows().uncounted(() -> withAllParties(context, object, numbered))
                : numbered;
    }

    private static BarrierRow withAllParties(ApplyContext context, ObjectId object, BarrierRow barrier) {
        BarrierRow restored = barrier;
        for (long ticket = barrier.getWaiters().getHead(); ticket != 0; ) {
            Waiter waiter = context.waiters().waiter(object, ticket);
            restored = withParty(context, restored, waiter);
            ticket = waiter.row().getAfter();
        }
        context.rows().upsert(Tables.BARRIERS, Tables.BARRIERS.key(object.value()), restored);
        return restored;
    }

    /** Stores what is known of a party's round, and returns the barrier. To repeat this changes nothing. */
    static BarrierRow withParty(ApplyContext context, BarrierRow barrier, Waiter waiter) {
        if (BarrierDepartures.of(barrier, waiter) != null) {
            return barrier;
        }
        if (RoundLifecycle.isPassing(barrier, waiter)) {
            return isLastOfRound(context, waiter)
                    ? barrier.toBuilder().setRunningTo(waiter.ticket()).build()
                    : barrier;
        }
        BarrierWaiter party = waiter.row().getBarrier();
        boolean isLast = party.getArrival() == barrier.getParties() - 1; // so it arrived while an action ran
        if (isLast || party.getHasAction()) {
            long rounds = barrier.getRounds() != 0
                    ? barrier.getRounds()
                    : waiter.object().value();
            Key key = Tables.BARRIER_ROUNDS.key(rounds, party.getRound());
            BarrierRoundRow before = context.rows().get(Tables.BARRIER_ROUNDS, key);
            BarrierRoundRow.Builder round = before == null ? BarrierRoundRow.newBuilder() : before.toBuilder();
            if (isLast) {
                round.setLast(waiter.ticket());
            }
            if (party.getHasAction()) {
                round.setRunner(Math.max(round.getRunner(), waiter.ticket()));
            }
            context.rows().upsert(Tables.BARRIER_ROUNDS, key, round.build());
        }
        return barrier;
    }

    private static boolean isLastOfRound(ApplyContext context, Waiter waiter) {
        long next = waiter.row().getAfter();
        long round = waiter.row().getBarrier().getRound();
        return next == 0
                || context.waiters()
                                .waiter(waiter.object(), next)
                                .row()
                                .getBarrier()
                                .getRound()
                        != round;
    }
}
