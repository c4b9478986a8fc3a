// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.event;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.EventAnswer;
import io.holdfast.protocol.v1.EventCommand;
import io.holdfast.protocol.v1.EventInspection;
import io.holdfast.protocol.v1.EventQuery;
import io.holdfast.protocol.v1.EventWait;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.BroadcastMachine;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.EventRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Event: a flag that clients wait for. One command sets the flag and wakes all waiters. Each of them returns
 * true, even if the flag is cleared before its outcome is sent.
 */
public final class EventMachine extends BroadcastMachine<EventRow, EventCommand> {
    public EventMachine() {
        super(Kind.KIND_EVENT, Tables.EVENTS, EventCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, EventRow event, EventCommand command) {
        return switch (command.getOperationCase()) {
            case SET -> set(context, object, event);
            case CLEAR -> clear(context, object, event);
            case WAIT -> await(context, object, event, command.getWait());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome set(ApplyContext context, ObjectId object, EventRow event) {
        recordFlag(context, object, event, true);
        EventRow set =
                event.toBuilder().setSet(true).setWokenTo(context.revision()).build();
        write(context, object, completeWoken(context, object, set));
        return CommandOutcome.acknowledged();
    }

    private CommandOutcome clear(ApplyContext context, ObjectId object, EventRow event) {
        recordFlag(context, object, event, false);
        write(context, object, event.toBuilder().setSet(false).build());
        return CommandOutcome.acknowledged();
    }

    private static void recordFlag(ApplyContext context, ObjectId object, EventRow before, boolean flag) {
        if (before.getSet() != flag) {
            context.events().record(object, change -> change.setFlag(flag));
        }
    }

    private CommandOutcome await(ApplyContext context, ObjectId object, EventRow event, EventWait command) {
        if (event.getSet()) {
            return CommandOutcome.acknowledged();
        }
        Timeout timeout = new Timeout(command.hasTimeoutNanos(), command.getTimeoutNanos());
        return park(context, object, event, command.getOwnerTag(), timeout);
    }

    /** Answers a query for an event. */
    public Answer.Builder answer(ReadContext context, EventQuery query) {
        return answer(context, query.getObject(), event -> switch (query.getQuestionCase()) {
            case IS_SET -> Answer.newBuilder().setEvent(EventAnswer.newBuilder().setSet(event.getSet()));
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        });
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        insert(context, object, EventRow.getDefaultInstance());
        return null;
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, EventRow event, Inspection.Builder inspection) {
        inspection.setEvent(EventInspection.newBuilder()
                .setSet(event.getSet())
                .setWaiters(WaiterQueues.inspect(context, object, event.getWaiters())));
    }

    @Override
    protected WaitQueue waiters(EventRow event) {
        return event.getWaiters();
    }

    @Override
    protected EventRow withWaiters(EventRow event, WaitQueue waiters) {
        return event.toBuilder().setWaiters(waiters).build();
    }

    @Override
    protected long wokenTo(EventRow event) {
        return event.getWokenTo();
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
