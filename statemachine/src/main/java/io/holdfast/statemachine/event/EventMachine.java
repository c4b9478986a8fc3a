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
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.Broadcast;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.KindMachine;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.EventRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Event: a flag that clients wait for. One command sets the flag and wakes all waiters. Each of them returns
 * true, even if the flag is cleared before its outcome is sent. See {@link Broadcast}.
 */
public final class EventMachine implements KindMachine {
    /** Applies a command to an event. */
    public CommandOutcome apply(ApplyContext context, EventCommand command) {
        ObjectId object = new ObjectId(command.getObject());
        EventRow event = context.rows().get(Tables.EVENTS, key(object));
        if (event == null) {
            return context.objects().missing(object, Kind.KIND_EVENT);
        }
        return switch (command.getOperationCase()) {
            case SET -> set(context, object, event);
            case CLEAR -> clear(context, object, event);
            case WAIT -> await(context, object, event, command.getWait());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome set(ApplyContext context, ObjectId object, EventRow event) {
        EventRow set =
                event.toBuilder().setSet(true).setWokenTo(context.revision()).build();
        write(context, object, completeWoken(context, object, set));
        return CommandOutcome.acknowledged();
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        write(context, object, completeWoken(context, object, context.rows().require(Tables.EVENTS, key(object))));
    }

    private static EventRow completeWoken(ApplyContext context, ObjectId object, EventRow event) {
        return event.toBuilder()
                .setWaiters(broadcast(event).completeWoken(context, object))
                .build();
    }

    private static Broadcast broadcast(EventRow event) {
        return new Broadcast(event.getWaiters(), event.getWokenTo());
    }

    private static CommandOutcome clear(ApplyContext context, ObjectId object, EventRow event) {
        write(context, object, event.toBuilder().setSet(false).build());
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome await(ApplyContext context, ObjectId object, EventRow event, EventWait command) {
        if (event.getSet()) {
            return CommandOutcome.acknowledged();
        }
        if (command.hasTimeoutNanos() && command.getTimeoutNanos() == 0) {
            return CommandOutcome.timedOut();
        }
        CommandOutcome refusal = context.waiters().refusal(event.getWaiters());
        if (refusal != null) {
            return refusal;
        }
        Long timeout = command.hasTimeoutNanos() ? (Long) command.getTimeoutNanos() : null;
        write(
                context,
                object,
                event.toBuilder()
                        .setWaiters(context.waiters().park(object, event.getWaiters(), command.getOwnerTag(), timeout))
                        .build());
        return CommandOutcome.parked();
    }

    /** Answers a query for an event. */
    public Answer.Builder answer(ReadContext context, EventQuery query) {
        EventRow event = context.view().get(Tables.EVENTS, Tables.EVENTS.key(query.getObject()));
        if (event == null) {
            return QueryRefusals.missing(context, query.getObject(), Kind.KIND_EVENT);
        }
        return switch (query.getQuestionCase()) {
            case IS_SET -> Answer.newBuilder().setEvent(EventAnswer.newBuilder().setSet(event.getSet()));
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        ObjectId object = waiter.object();
        EventRow event = context.rows().require(Tables.EVENTS, key(object));
        WaitQueue rest = broadcast(event).endWait(context, waiter, end);
        write(context, object, event.toBuilder().setWaiters(rest).build());
    }

    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        boolean isWoken = broadcast(context.rows().require(Tables.EVENTS, key(waiter.object())))
                .isWoken(waiter);
        endWait(context, waiter, Waiter.End.CANCELLED);
        return !isWoken;
    }

    @Override
    public @Nullable Refusal create(ApplyContext context, ObjectId object, Parameters parameters) {
        context.rows().insert(Tables.EVENTS, key(object), EventRow.getDefaultInstance());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        EventRow event = context.rows().require(Tables.EVENTS, key(object));
        context.rows().delete(Tables.EVENTS, key(object));
        return event.getWaiters().getLength() > 0;
    }

    @Override
    public void inspect(ReadContext context, ObjectId object, Inspection.Builder inspection) {
        EventRow event = context.view().require(Tables.EVENTS, key(object));
        inspection.setEvent(EventInspection.newBuilder()
                .setSet(event.getSet())
                .setWaiters(WaiterQueues.inspect(context, object, event.getWaiters())));
    }

    private static void write(ApplyContext context, ObjectId object, EventRow event) {
        context.rows().update(Tables.EVENTS, key(object), event);
    }

    private static Key key(ObjectId object) {
        return Tables.EVENTS.key(object.value());
    }
}
