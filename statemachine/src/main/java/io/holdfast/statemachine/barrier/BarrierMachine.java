// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.barrier;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.BarrierActionDone;
import io.holdfast.protocol.v1.BarrierCommand;
import io.holdfast.protocol.v1.BarrierInspection;
import io.holdfast.protocol.v1.BarrierParameters;
import io.holdfast.protocol.v1.BarrierWait;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Owner;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.KindMachine;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.BarrierLeave;
import io.holdfast.statemachine.rows.BarrierRow;
import io.holdfast.statemachine.rows.BarrierWaiter;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Barrier. Each party of a round parks its command. When the last party arrives, the round passes ({@link
 * RoundLifecycle}, {@link BarrierDepartures}). If a party has an action, it first runs the action while the others
 * wait. A party that stops waiting breaks the barrier, except for a round whose action is running.
 */
public final class BarrierMachine implements KindMachine {
    /** Applies a command to a barrier. */
    public CommandOutcome apply(ApplyContext context, BarrierCommand command) {
        ObjectId object = new ObjectId(command.getObject());
        if (context.rows().get(Tables.BARRIERS, key(object)) == null) {
            return context.objects().missing(object, Kind.KIND_BARRIER);
        }
        BarrierRow barrier = require(context, object);
        return switch (command.getOperationCase()) {
            case WAIT -> await(context, object, barrier, command.getWait());
            case ACTION_DONE -> actionDone(context, object, barrier, command.getActionDone());
            case RESET -> reset(context, object, barrier);
            case ABORT -> abort(context, object, barrier);
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome await(
            ApplyContext context, ObjectId object, BarrierRow barrier, BarrierWait command) {
        if (barrier.hasBroken()) {
            return new CommandOutcome.Refused(barrier.getBroken());
        }
        CommandOutcome refusal = BarrierDepartures.refusal(barrier);
        if (refusal == null) {
            refusal = context.waiters().refusal(barrier.getWaiters());
        }
        if (refusal != null) {
            return refusal;
        }
        boolean last = RoundLifecycle.isLastParty(barrier);
        Long timeout = last ? null : timeout(barrier, command);
        if (timeout != null && timeout == 0) {
            Owner culprit = Sessions.owner(context.rows(), context.session(), command.getOwnerTag());
            write(
                    context,
                    object,
                    RoundLifecycle.breakFilling(
                            context, object, barrier, BreakReason.ofParty(culprit, "did not wait")));
            return CommandOutcome.timedOut();
        }
        BarrierWaiter party = BarrierWaiter.newBuilder()
                .setRound(RoundLifecycle.nextRound(barrier))
                .setArrival(barrier.getArrived() % barrier.getParties())
                .setHasAction(command.getHasAction())
                .build();
        WaiterRow.Builder waiter =
                WaiterRow.newBuilder().setTag(command.getOwnerTag()).setBarrier(party);
        BarrierRow arrived = barrier.toBuilder()
                .setArrived(barrier.getArrived() + 1)
                .setWaiters(context.waiters().park(object, barrier.getWaiters(), waiter, timeout))
                .build();
        RoundLifecycle.storeParty(context, arrived, party);
        write(context, object, last ? RoundLifecycle.passFullRounds(context, object, arrived) : arrived);
        return CommandOutcome.parked();
    }

    private static @Nullable Long timeout(BarrierRow barrier, BarrierWait command) {
        if (command.hasTimeoutNanos()) {
            return command.getTimeoutNanos();
        }
        return barrier.hasTimeout() ? (Long) barrier.getTimeout() : null;
    }

    private static CommandOutcome actionDone(
            ApplyContext context, ObjectId object, BarrierRow barrier, BarrierActionDone command) {
        if (barrier.getRunner() != context.session().value() || barrier.getRound() != command.getRound()) {
            return new CommandOutcome.Refused(
                    barrier.hasBroken() ? barrier.getBroken() : BreakReason.of("was reset while its action ran"));
        }
        if (command.getFailed()) {
            Owner culprit = Sessions.owner(context.rows(), context.session(), barrier.getRunnerTag());
            write(
                    context,
                    object,
                    RoundLifecycle.breakAll(
                            context, object, barrier, BreakReason.ofParty(culprit, "failed to run the action")));
            return CommandOutcome.acknowledged();
        }
        write(context, object, RoundLifecycle.finishAction(context, object, barrier));
        return RoundLifecycle.passed(barrier.getRunnerArrival());
    }

    private static CommandOutcome reset(ApplyContext context, ObjectId object, BarrierRow barrier) {
        BarrierRow ended =
                RoundLifecycle.breakAll(context, object, barrier, BreakReason.of("was reset while others waited"));
        write(context, object, ended.toBuilder().clearBroken().build());
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome abort(ApplyContext context, ObjectId object, BarrierRow barrier) {
        if (!barrier.hasBroken()) {
            write(context, object, RoundLifecycle.breakAll(context, object, barrier, BreakReason.of("was aborted")));
        }
        return CommandOutcome.acknowledged();
    }

    /**
     * Cancels the wait of a party. A party of the round whose action is running cannot cancel: all parties have
     * arrived, and it waits without a timeout for the end of the action. CyclicBarrier and Python's Barrier do the
     * same.
     */
    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        BarrierRow barrier = require(context, waiter.object());
        if (BarrierDepartures.of(barrier, waiter) == null && RoundLifecycle.isPassing(barrier, waiter)) {
            return false;
        }
        boolean leaves = BarrierDepartures.of(barrier, waiter) != null;
        endWait(context, waiter, Waiter.End.CANCELLED);
        return !leaves;
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        ObjectId object = waiter.object();
        BarrierRow barrier = require(context, object);
        BarrierLeave leave = BarrierDepartures.of(barrier, waiter);
        if (leave != null) {
            write(
                    context,
                    object,
                    end == Waiter.End.SESSION_ENDED
                            ? barrier.toBuilder()
                                    .setWaiters(context.waiters().end(barrier.getWaiters(), waiter, end))
                                    .build()
                            : BarrierDepartures.complete(context, barrier, waiter, leave));
            return;
        }
        boolean passing = RoundLifecycle.isPassing(barrier, waiter);
        if (end == Waiter.End.TIMED_OUT && passing) {
            context.waiters().disarmTimeout(waiter);
            return;
        }
        Owner culprit =
                Sessions.owner(context.rows(), waiter.session(), waiter.row().getTag());
        BarrierRow left = barrier.toBuilder()
                .setWaiters(context.waiters().end(barrier.getWaiters(), waiter, end))
                .build();
        Refusal reason = BreakReason.ofParty(culprit, BreakReason.verb(end));
        write(
                context,
                object,
                passing
                        ? RoundLifecycle.breakAll(context, object, left, reason)
                        : RoundLifecycle.breakFilling(context, object, left, reason));
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        write(context, object, BarrierDepartures.resume(context, object, require(context, object)));
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        BarrierRow barrier = require(context, object);
        Owner culprit = Sessions.owner(context.rows(), session, barrier.getRunnerTag());
        write(
                context,
                object,
                RoundLifecycle.breakAll(
                        context,
                        object,
                        barrier,
                        BreakReason.ofParty(culprit, "ended its session while it ran the action")));
        return true;
    }

    @Override
    public @Nullable Refusal create(ApplyContext context, ObjectId object, Parameters parameters) {
        BarrierParameters barrier = parameters.getBarrier();
        if (barrier.getParties() < 1
                || barrier.getParties() > Limits.WAITERS_PER_OBJECT
                || barrier.getTimeoutNanos() < 0) {
            return Refusal.newBuilder()
                    .setCode(RefusalCode.INVALID_ARGUMENT)
                    .setDetail("A barrier must have 1 to " + Limits.WAITERS_PER_OBJECT
                            + " parties, and a timeout of 0 to 2^63-1 nanoseconds.")
                    .build();
        }
        BarrierRow.Builder row =
                BarrierRow.newBuilder().setParties(barrier.getParties()).setRounds(object.value());
        if (barrier.hasTimeoutNanos()) {
            row.setTimeout(barrier.getTimeoutNanos());
        }
        context.rows().insert(Tables.BARRIERS, key(object), row.build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        BarrierRow barrier = require(context, object);
        RoundLifecycle.dropRunner(context, object, RoundLifecycle.dropRounds(context, barrier));
        context.rows().delete(Tables.BARRIERS, key(object));
        return barrier.getWaiters().getLength() > 0;
    }

    /** Removes rows of rounds, which {@link RoundLifecycle#dropRounds} has left behind. */
    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long rounds, @Nullable Key from, int limit) {
        return context.sweeps().removeKeys(Tables.BARRIER_ROUNDS, rounds, from, limit, key -> {});
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        BarrierParameters barrier = parameters.getBarrier();
        text.add("parties", barrier.getParties());
        if (barrier.hasTimeoutNanos()) {
            text.add("timeout_nanos", Long.toString(barrier.getTimeoutNanos()));
        }
    }

    @Override
    public void inspect(ReadContext context, ObjectId object, Inspection.Builder inspection) {
        BarrierRow barrier = context.view().require(Tables.BARRIERS, key(object));
        BarrierInspection.Builder state = BarrierInspection.newBuilder()
                .setBroken(barrier.hasBroken())
                .setCause(barrier.getBroken().getDetail())
                .setRound(barrier.getRound())
                .setWaiters(WaiterQueues.inspect(context, object, barrier.getWaiters()));
        if (barrier.getBroken().hasHolder()) {
            state.setCulprit(barrier.getBroken().getHolder());
        }
        if (barrier.getRunner() != 0) {
            state.setRunner(Sessions.owner(context.view(), new SessionId(barrier.getRunner()), barrier.getRunnerTag()));
        }
        inspection.setBarrier(state);
    }

    @Override
    public void restoreWaiter(ApplyContext context, Waiter waiter) {
        BarrierRow barrier = context.rows().get(Tables.BARRIERS, key(waiter.object()));
        if (barrier != null) {
            write(context, waiter.object(), RoundRestoration.withParty(context, barrier, waiter));
        }
    }

    private static BarrierRow require(ApplyContext context, ObjectId object) {
        return RoundRestoration.current(context, object, context.rows().require(Tables.BARRIERS, key(object)));
    }

    private static void write(ApplyContext context, ObjectId object, BarrierRow barrier) {
        context.rows().update(Tables.BARRIERS, key(object), barrier);
    }

    private static Key key(ObjectId object) {
        return Tables.BARRIERS.key(object.value());
    }
}
