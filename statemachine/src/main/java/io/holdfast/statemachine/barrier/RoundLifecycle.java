// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.barrier;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.BarrierPassed;
import io.holdfast.protocol.v1.BarrierReply;
import io.holdfast.protocol.v1.BarrierRunAction;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.BarrierRoundRow;
import io.holdfast.statemachine.rows.BarrierRow;
import io.holdfast.statemachine.rows.BarrierWaiter;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;

/**
 * Rounds of a barrier. One round at a time fills or runs its action. Parties that arrive while an action runs belong to
 * later rounds, and wait in the same queue behind the parties of the current round.
 */
final class RoundLifecycle {
    private RoundLifecycle() {}

    /** Returns the round of the next party. */
    static long nextRound(BarrierRow barrier) {
        long filling = runs(barrier) ? barrier.getRound() + 1 : barrier.getRound();
        return filling + barrier.getArrived() / barrier.getParties();
    }

    /** Returns whether the next party completes a round. */
    static boolean isLastParty(BarrierRow barrier) {
        return !runs(barrier) && barrier.getArrived() + 1 == barrier.getParties();
    }

    /**
     * Returns whether all parties of the waiter's round have arrived, so that it only waits for the end of the action.
     */
    static boolean isPassing(BarrierRow barrier, Waiter waiter) {
        return runs(barrier) && waiter.row().getBarrier().getRound() == barrier.getRound();
    }

    private static boolean runs(BarrierRow barrier) {
        return barrier.getRunner() != 0;
    }

    /** Lets full rounds pass, one after the other, until a round is not full or runs its action. */
    static BarrierRow passFullRounds(ApplyContext context, ObjectId object, BarrierRow barrier) {
        BarrierRow now = barrier;
        while (!runs(now) && now.getArrived() >= now.getParties()) {
            now = start(
                    context,
                    object,
                    now.toBuilder()
                            .setArrived(now.getArrived() - now.getParties())
                            .build());
        }
        return BarrierDepartures.resume(context, object, now);
    }

    private static BarrierRow start(ApplyContext context, ObjectId object, BarrierRow full) {
        Key key = key(full, full.getRound());
        BarrierRoundRow round = context.rows().get(Tables.BARRIER_ROUNDS, key);
        if (round != null) {
            context.rows().delete(Tables.BARRIER_ROUNDS, key);
        }
        // If no action was running when the last party arrived, that party is the last one in the queue.
        long last = round == null || round.getLast() == 0 ? full.getWaiters().getTail() : round.getLast();
        if (round == null || round.getRunner() == 0) {
            return pass(full, last);
        }
        Waiter runner = context.waiters().waiter(object, round.getRunner());
        return run(context, object, full.toBuilder().setRunningTo(last).build(), runner);
    }

    /** Stores what {@link #start} needs of a party that arrives with the current command. */
    static void storeParty(ApplyContext context, BarrierRow arrived, BarrierWaiter party) {
        boolean isLast = runs(arrived) && party.getArrival() == arrived.getParties() - 1;
        if (!isLast && !party.getHasAction()) {
            return;
        }
        Key key = key(arrived, party.getRound());
        BarrierRoundRow before = context.rows().get(Tables.BARRIER_ROUNDS, key);
        BarrierRoundRow.Builder round = before == null ? BarrierRoundRow.newBuilder() : before.toBuilder();
        if (isLast) {
            round.setLast(context.revision());
        }
        if (party.getHasAction()) {
            round.setRunner(context.revision());
        }
        context.rows().upsert(Tables.BARRIER_ROUNDS, key, round.build());
    }

    private static Key key(BarrierRow barrier, long round) {
        return Tables.BARRIER_ROUNDS.key(barrier.getRounds(), round);
    }

    private static BarrierRow run(ApplyContext context, ObjectId object, BarrierRow full, Waiter runner) {
        BarrierRow barrier = BarrierDepartures.resume(context, object, full); // parties of earlier rounds leave first
        context.nextRevision();
        context.sessions().addHolding(runner.session(), object);
        BarrierWaiter party = runner.row().getBarrier();
        CommandOutcome outcome = new CommandOutcome.Done(Reply.newBuilder()
                .setBarrier(BarrierReply.newBuilder()
                        .setRunAction(BarrierRunAction.newBuilder()
                                .setRound(barrier.getRound())
                                .setArrival(party.getArrival()))));
        return barrier.toBuilder()
                .setRunner(runner.session().value())
                .setRunnerTag(runner.row().getTag())
                .setRunnerArrival(party.getArrival())
                .setWaiters(context.waiters().grant(barrier.getWaiters(), runner, outcome))
                .build();
    }

    /** Lets the round pass whose action has ended. */
    static BarrierRow finishAction(ApplyContext context, ObjectId object, BarrierRow barrier) {
        return passFullRounds(context, object, pass(dropRunner(context, object, barrier), barrier.getRunningTo()));
    }

    private static BarrierRow pass(BarrierRow barrier, long last) {
        return BarrierDepartures.add(barrier, 0, last, null).toBuilder()
                .setRound(barrier.getRound() + 1)
                .build();
    }

    /** Breaks the barrier, and refuses all parties that wait for that reason. */
    static BarrierRow breakAll(ApplyContext context, ObjectId object, BarrierRow barrier, Refusal reason) {
        BarrierRow stopped = dropRunner(context, object, dropRounds(context, barrier));
        BarrierRow left = BarrierDepartures.add(stopped, 0, stopped.getWaiters().getTail(), reason);
        return BarrierDepartures.resume(
                context,
                object,
                left.toBuilder()
                        .setArrived(0)
                        .setRound(left.getRound() + 1)
                        .setBroken(reason)
                        .build());
    }

    /**
     * Breaks the barrier, and refuses the parties of rounds that are not full, for that reason. A round whose action is
     * running continues, as all its parties have arrived.
     */
    static BarrierRow breakFilling(ApplyContext context, ObjectId object, BarrierRow barrier, Refusal reason) {
        if (!runs(barrier)) {
            return breakAll(context, object, barrier, reason);
        }
        BarrierRow stopped = dropRounds(context, barrier);
        BarrierRow left = BarrierDepartures.add(
                stopped, stopped.getRunningTo(), stopped.getWaiters().getTail(), reason);
        return BarrierDepartures.resume(
                context,
                object,
                left.toBuilder().setArrived(0).setBroken(reason).build());
    }

    /** Leaves the rows of all rounds to later entries, which remove them. */
    static BarrierRow dropRounds(ApplyContext context, BarrierRow barrier) {
        long filling = runs(barrier) ? barrier.getRound() + 1 : barrier.getRound();
        if (context.rows().get(Tables.BARRIER_ROUNDS, key(barrier, filling)) == null) {
            return barrier; // then later rounds have no row either
        }
        if (context.isOfFirstRelease()) { // which took no revision here
            context.rows()
                    .scan(
                            Tables.BARRIER_ROUNDS,
                            Tables.BARRIER_ROUNDS.key(barrier.getRounds()),
                            Limits.WAITERS_PER_OBJECT)
                    .forEach(context.rows()::delete);
            return barrier;
        }
        context.sweeps().add(Contents.BARRIER_ROUNDS, barrier.getRounds());
        return barrier.toBuilder().setRounds(context.nextRevision()).build();
    }

    /** Removes the party that runs the action, if there is one. */
    static BarrierRow dropRunner(ApplyContext context, ObjectId object, BarrierRow barrier) {
        if (!runs(barrier)) {
            return barrier;
        }
        context.sessions().removeHolding(new SessionId(barrier.getRunner()), object);
        return barrier.toBuilder()
                .clearRunner()
                .clearRunnerTag()
                .clearRunnerArrival()
                .clearRunningTo()
                .build();
    }

    static CommandOutcome passed(int arrival) {
        return new CommandOutcome.Done(Reply.newBuilder()
                .setBarrier(BarrierReply.newBuilder()
                        .setPassed(BarrierPassed.newBuilder().setArrival(arrival))));
    }
}
