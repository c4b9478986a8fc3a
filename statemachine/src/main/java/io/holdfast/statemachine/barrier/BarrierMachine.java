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
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.TypedMachine;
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
public final class BarrierMachine extends TypedMachine<BarrierRow, BarrierCommand> {
    public BarrierMachine() {
        super(Kind.KIND_BARRIER, Tables.BARRIERS, BarrierCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, BarrierRow stored, BarrierCommand command) {
        BarrierRow barrier = current(context, object); // the second read is a part of the counted work
        return switch (command.getOperationCase()) {
            case WAIT -> await(context, object, barrier, command.getWait());
            case ACTION_DONE -> actionDone(context, object, barrier, command.getActionDone());
            case RESET -> reset(context, object, barrier);
            case ABORT -> abort(context, object, barrier);
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome await(ApplyContext context, ObjectId object, BarrierRow barrier, BarrierWait command) {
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
        Timeout timeout = last ? Timeout.NONE : timeout(barrier, command);
        if (timeout.isZero()) {
            Owner culprit = Sessions.owner(context.rows(), context.session(), command.getOwnerTag());
            Refusal reason = BreakReason.ofParty(culprit, "did not wait");
            write(context, object, RoundLifecycle.breakFilling(context, object, barrier, reason));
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

    private static Timeout timeout(BarrierRow barrier, BarrierWait command) {
        return command.hasTimeoutNanos()
                ? new Timeout(true, command.getTimeoutNanos())
                : new Timeout(barrier.hasTimeout(), barrier.getTimeout());
    }

    private CommandOutcome actionDone(
            ApplyContext context, ObjectId object, BarrierRow barrier, BarrierActionDone command) {
        if (barrier.getRunner() != context.session().value() || barrier.getRound() != command.getRound()) {
            return new CommandOutcome.Refused(
                    barrier.hasBroken() ? barrier.getBroken() : BreakReason.of("was reset while its action ran"));
        }
        if (command.getFailed()) {
            Owner culprit = Sessions.owner(context.rows(), context.session(), barrier.getRunnerTag());
            Refusal reason = BreakReason.ofParty(culprit, "failed to run the action");
            write(context, object, RoundLifecycle.breakAll(context, object, barrier, reason));
            return CommandOutcome.acknowledged();
        }
        write(context, object, RoundLifecycle.finishAction(context, object, barrier));
        return RoundLifecycle.passed(barrier.getRunnerArrival());
    }

    private CommandOutcome reset(ApplyContext context, ObjectId object, BarrierRow barrier) {
        BarrierRow ended =
                RoundLifecycle.breakAll(context, object, barrier, BreakReason.of("was reset while others waited"));
        write(context, object, ended.toBuilder().clearBroken().build());
        return CommandOutcome.acknowledged();
    }

    private CommandOutcome abort(ApplyContext context, ObjectId object, BarrierRow barrier) {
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
        BarrierRow barrier = current(context, waiter.object());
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
        BarrierRow barrier = current(context, object);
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
        write(context, object, BarrierDepartures.resume(context, object, current(context, object)));
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        BarrierRow barrier = current(context, object);
        Owner culprit = Sessions.owner(context.rows(), session, barrier.getRunnerTag());
        Refusal reason = BreakReason.ofParty(culprit, "ended its session while it ran the action");
        write(context, object, RoundLifecycle.breakAll(context, object, barrier, reason));
        return true;
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        BarrierParameters barrier = parameters.getBarrier();
        if (barrier.getParties() < 1
                || barrier.getParties() > Limits.WAITERS_PER_OBJECT
                || barrier.getTimeoutNanos() < 0) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "A barrier must have 1 to " + Limits.WAITERS_PER_OBJECT
                            + " parties, and a timeout of 0 to 2^63-1 nanoseconds.");
        }
        BarrierRow.Builder row =
                BarrierRow.newBuilder().setParties(barrier.getParties()).setRounds(object.value());
        if (barrier.hasTimeoutNanos()) {
            row.setTimeout(barrier.getTimeoutNanos());
        }
        insert(context, object, row.build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        BarrierRow barrier = current(context, object);
        RoundLifecycle.dropRunner(context, object, RoundLifecycle.dropRounds(context, barrier));
        delete(context, object);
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
    protected void inspect(ReadContext context, ObjectId object, BarrierRow barrier, Inspection.Builder inspection) {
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
        BarrierRow barrier = context.rows()
                .get(Tables.BARRIERS, Tables.BARRIERS.key(waiter.object().value()));
        if (barrier != null) {
            write(context, waiter.object(), RoundRestoration.withParty(context, barrier, waiter));
        }
    }

    private BarrierRow current(ApplyContext context, ObjectId object) {
        return RoundRestoration.current(context, object, require(context.rows(), object));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
