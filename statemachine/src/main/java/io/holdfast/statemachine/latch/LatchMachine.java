// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.latch;

import io.holdfast.protocol.ClusterVersions;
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
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.BroadcastMachine;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.LatchRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.store.Table;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Latch: a count that clients decrease, and wait to become zero. The command that reaches zero wakes all
 * waiters. Each of them returns true, even if the count is set again before its outcome is sent.
 */
public final class LatchMachine extends BroadcastMachine<LatchRow, LatchCommand> {
    /** Latches: {@code object -> LatchRow}. */
    static final Table<LatchRow> LATCHES = Table.withoutValues(43, "LATCHES", LatchRow.parser(), ClusterVersions.FIRST);

    public LatchMachine() {
        super(Kind.KIND_LATCH, LATCHES, LatchCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, LatchRow latch, LatchCommand command) {
        return switch (command.getOperationCase()) {
            case COUNT_DOWN -> countDown(context, object, latch);
            case TRY_SET_COUNT ->
                trySetCount(context, object, latch, command.getTrySetCount().getCount());
            case WAIT -> await(context, object, latch, command.getWait());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome countDown(ApplyContext context, ObjectId object, LatchRow latch) {
        if (latch.getCount() > 0) {
            recordCount(context, object, latch.getCount() - 1);
        }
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

    private CommandOutcome trySetCount(ApplyContext context, ObjectId object, LatchRow latch, int count) {
        if (count < 1) {
            return outOfRange(count, 1);
        }
        if (latch.getCount() != 0) {
            return CommandOutcome.decided(false);
        }
        write(context, object, latch.toBuilder().setCount(count).build());
        recordCount(context, object, count);
        return CommandOutcome.decided(true);
    }

    private static void recordCount(ApplyContext context, ObjectId object, int count) {
        context.events().record(object, event -> event.setCount(count));
    }

    private static CommandOutcome outOfRange(int count, int least) {
        return CommandOutcome.refused(
                RefusalCode.INVALID_ARGUMENT,
                "The count of the latch is out of range: " + Integer.toUnsignedString(count) + ". Use " + least + " to "
                        + Integer.MAX_VALUE + ".");
    }

    private CommandOutcome await(ApplyContext context, ObjectId object, LatchRow latch, LatchWait command) {
        if (latch.getCount() == 0) {
            return CommandOutcome.acknowledged();
        }
        Timeout timeout = new Timeout(command.hasTimeoutNanos(), command.getTimeoutNanos());
        return park(context, object, latch, command.getOwnerTag(), timeout);
    }

    /** Answers a query for a latch. */
    public Answer.Builder answer(ReadContext context, LatchQuery query) {
        return answer(context, query.getObject(), latch -> switch (query.getQuestionCase()) {
            case GET_COUNT ->
                Answer.newBuilder().setLatch(LatchAnswer.newBuilder().setCount(latch.getCount()));
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        });
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        int count = parameters.getLatch().getCount();
        if (count < 0) {
            return outOfRange(count, 0);
        }
        insert(context, object, LatchRow.newBuilder().setCount(count).build());
        return null;
    }

    @Override
    public void recordInitialState(ApplyContext context, ObjectId object) {
        recordCount(context, object, require(context.rows(), object).getCount());
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("count", Integer.toUnsignedLong(parameters.getLatch().getCount()));
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, LatchRow latch, Inspection.Builder inspection) {
        inspection.setLatch(LatchInspection.newBuilder()
                .setCount(latch.getCount())
                .setWaiters(WaiterQueues.inspect(context, object, latch.getWaiters())));
    }

    @Override
    protected WaitQueue waiters(LatchRow latch) {
        return latch.getWaiters();
    }

    @Override
    protected LatchRow withWaiters(LatchRow latch, WaitQueue waiters) {
        return latch.toBuilder().setWaiters(waiters).build();
    }

    @Override
    protected long wokenTo(LatchRow latch) {
        return latch.getWokenTo();
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
