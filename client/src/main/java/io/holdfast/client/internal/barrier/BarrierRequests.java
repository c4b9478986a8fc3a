// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.barrier;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.BarrierAbort;
import io.holdfast.protocol.v1.BarrierActionDone;
import io.holdfast.protocol.v1.BarrierCommand;
import io.holdfast.protocol.v1.BarrierReply;
import io.holdfast.protocol.v1.BarrierReset;
import io.holdfast.protocol.v1.BarrierRunAction;
import io.holdfast.protocol.v1.BarrierWait;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the commands of a barrier, and reports the results of its action. */
record BarrierRequests(ObjectRef object, boolean hasAction, CommandExecutor executor) {
    private static final Logger LOG = LoggerFactory.getLogger(BarrierRequests.class);

    /** Returns the command to arrive. Its result is null after a timeout. */
    WaitCommand<@Nullable BarrierArrival> arrive(long timeoutNanos) {
        BarrierWait.Builder wait =
                BarrierWait.newBuilder().setOwnerTag(Owner.currentTag()).setHasAction(hasAction);
        return WaitCommand.of(
                        WaitPolicy.TURN,
                        timeoutNanos,
                        wait::setTimeoutNanos,
                        () -> command(BarrierCommand.newBuilder().setWait(wait)))
                .<@Nullable BarrierArrival>reading(
                        null, BarrierRequests::arrival, (arrival, session) -> giveBack(arrival));
    }

    private static BarrierArrival arrival(Reply reply, Session session) {
        BarrierReply barrier = reply.getBarrier();
        if (barrier.hasRunAction()) {
            BarrierRunAction run = barrier.getRunAction();
            return new BarrierArrival(run.getArrival(), true, run.getRound(), session);
        }
        return new BarrierArrival(barrier.getPassed().getArrival(), false, 0, session);
    }

    /** Reports that nobody runs the action, because the caller no longer waits. */
    void giveBack(@Nullable BarrierArrival arrival) {
        if (arrival != null && arrival.runsAction()) {
            executor.boundTo(arrival.session()).executeInBackground(() -> done(arrival, true));
        }
    }

    void actionDone(BarrierArrival arrival) {
        executor.boundTo(arrival.session()).execute(done(arrival, false));
    }

    /**
     * Reports that the action has failed. Never throws an exception, because the caller must see the exception of the
     * action.
     */
    void actionFailed(BarrierArrival arrival) {
        try {
            executor.boundTo(arrival.session()).execute(done(arrival, true));
        } catch (RuntimeException e) {
            LOG.debug("action failed and the barrier is already broken barrier={}", object, e);
        } catch (Error e) {
            // For example, the stack has overflowed. The other parties must not wait forever.
            giveBack(arrival);
        }
    }

    TypedCommand<@Nullable Void> reset() {
        return operation(BarrierCommand.newBuilder().setReset(BarrierReset.getDefaultInstance()));
    }

    TypedCommand<@Nullable Void> abort() {
        return operation(BarrierCommand.newBuilder().setAbort(BarrierAbort.getDefaultInstance()));
    }

    void abortInBackground() {
        executor.executeInBackground(this::abort);
    }

    private TypedCommand<@Nullable Void> operation(BarrierCommand.Builder command) {
        return new TypedCommand<>(command(command), reply -> null);
    }

    private TypedCommand<@Nullable Void> done(BarrierArrival arrival, boolean failed) {
        BarrierActionDone.Builder done =
                BarrierActionDone.newBuilder().setRound(arrival.round()).setFailed(failed);
        return new TypedCommand<>(command(BarrierCommand.newBuilder().setActionDone(done)), reply -> null);
    }

    private Command.Builder command(BarrierCommand.Builder barrier) {
        return Command.newBuilder().setBarrier(barrier.setObject(object.id()));
    }
}
