// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.latch;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LatchAnswer;
import io.holdfast.protocol.v1.LatchCommand;
import io.holdfast.protocol.v1.LatchInspection;
import io.holdfast.protocol.v1.LatchQuery;
import io.holdfast.protocol.v1.LatchWait;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.Broadcast;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.KindMachine;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.LatchRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Latch: a count that clients decrease, and wait to become zero. The command that reaches zero wakes all
 * waiters. Each of them returns true, even if the count is set again before its outcome is sent. See {@link Broadcast}.
 */
public final class LatchMachine implements KindMachine {
    /** Applies a command to a latch. */
    public CommandOutcome apply(ApplyContext context, LatchCommand command) {
        ObjectId object = new ObjectId(command.getObject());
        LatchRow latch = context.rows().get(Tables.LATCHES, key(object));
        if (latch == null) {
            return context.objects().missing(object, Kind.KIND_LATCH);
        }
        return switch (command.getOperationCase()) {
            case COUNT_DOWN -> countDown(context, object, latch);
            case TRY_SET_COUNT ->
                trySetCount(context, object, latch, command.getTrySetCount().getCount());
            case WAIT -> await(context, object, latch, command.getWait());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome countDown(ApplyContext context, ObjectId object, LatchRow latch) {
        if (latch.getCount() > 1) {
            write(
                    context,
                    object,
                    latch.toBuilder().setCount(latch.getCount() - 1).build());
        } else if (latch.getCount() == 1) {
            LatchRow open =
                    latch.toBuilder().setCount(0).setWokenTo(context.revision()).build();
            write(context, object, completeWoken(context, object, open));
        }
        return CommandOutcome.acknowledged();
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        write(context, object, completeWoken(context, object, context.rows().require(Tables.LATCHES, key(object))));
    }

    private static LatchRow completeWoken(ApplyContext context, ObjectId object, LatchRow latch) {
        return latch.toBuilder()
                .setWaiters(broadcast(latch).completeWoken(context, object))
                .build();
    }

    private static Broadcast broadcast(LatchRow latch) {
        return new Broadcast(latch.getWaiters(), latch.getWokenTo());
    }

    private static CommandOutcome trySetCount(ApplyContext context, ObjectId object, LatchRow latch, int count) {
        if (count < 1) {
            return new CommandOutcome.Refused(outOfRange(count, 1));
        }
        if (latch.getCount() != 0) {
            return CommandOutcome.decided(false);
        }
        write(context, object, latch.toBuilder().setCount(count).build());
        return CommandOutcome.decided(true);
    }

    private static Refusal outOfRange(int count, int least) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.INVALID_ARGUMENT)
                .setDetail("The count of the latch is out of range: " + Integer.toUnsignedString(count) + ". Use "
                        + least + " to " + Integer.MAX_VALUE + ".")
                .build();
    }

    private static CommandOutcome await(ApplyContext context, ObjectId object, LatchRow latch, LatchWait command) {
        if (latch.getCount() == 0) {
            return CommandOutcome.acknowledged();
        }
        if (command.hasTimeoutNanos() && command.getTimeoutNanos() == 0) {
            return CommandOutcome.timedOut();
        }
        CommandOutcome refusal = context.waiters().refusal(latch.getWaiters());
        if (refusal != null) {
            return refusal;
        }
        Long timeout = command.hasTimeoutNanos() ? (Long) command.getTimeoutNanos() : null;
        write(
                context,
                object,
                latch.toBuilder()
                        .setWaiters(context.waiters().park(object, latch.getWaiters(), command.getOwnerTag(), timeout))
                        .build());
        return CommandOutcome.parked();
    }

    /** Answers a query for a latch. */
    public Answer.Builder answer(ReadContext context, LatchQuery query) {
        LatchRow latch = context.view().get(Tables.LATCHES, Tables.LATCHES.key(query.getObject()));
        if (latch == null) {
            return QueryRefusals.missing(context, query.getObject(), Kind.KIND_LATCH);
        }
        return switch (query.getQuestionCase()) {
            case GET_COUNT ->
                Answer.newBuilder().setLatch(LatchAnswer.newBuilder().setCount(latch.getCount()));
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        ObjectId object = waiter.object();
        LatchRow latch = context.rows().require(Tables.LATCHES, key(object));
        WaitQueue rest = broadcast(latch).endWait(context, waiter, end);
        write(context, object, latch.toBuilder().setWaiters(rest).build());
    }

    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        boolean isWoken = broadcast(context.rows().require(Tables.LATCHES, key(waiter.object())))
                .isWoken(waiter);
        endWait(context, waiter, Waiter.End.CANCELLED);
        return !isWoken;
    }

    @Override
    public @Nullable Refusal create(ApplyContext context, ObjectId object, Parameters parameters) {
        int count = parameters.getLatch().getCount();
        if (count < 0) {
            return outOfRange(count, 0);
        }
        context.rows()
                .insert(
                        Tables.LATCHES,
                        key(object),
                        LatchRow.newBuilder().setCount(count).build());
        return null;
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("count", Integer.toUnsignedLong(parameters.getLatch().getCount()));
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        LatchRow latch = context.rows().require(Tables.LATCHES, key(object));
        context.rows().delete(Tables.LATCHES, key(object));
        return latch.getWaiters().getLength() > 0;
    }

    @Override
    public void inspect(ReadContext context, ObjectId object, Inspection.Builder inspection) {
        LatchRow latch = context.view().require(Tables.LATCHES, key(object));
        inspection.setLatch(LatchInspection.newBuilder()
                .setCount(latch.getCount())
                .setWaiters(WaiterQueues.inspect(context, object, latch.getWaiters())));
    }

    private static void write(ApplyContext context, ObjectId object, LatchRow latch) {
        context.rows().update(Tables.LATCHES, key(object), latch);
    }

    private static Key key(ObjectId object) {
        return Tables.LATCHES.key(object.value());
    }
}
