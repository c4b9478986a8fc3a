// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueueParameters;
import io.holdfast.protocol.v1.QueueQuery;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Queue: items in FIFO order, with consumers that wait while it is empty and producers that wait while it is
 * full. {@link QueueCommands} applies the commands. This class handles the life of a queue, its timer and the end
 * of sessions.
 */
public final class QueueMachine extends TypedMachine<QueueRow, QueueCommand> {
    public QueueMachine() {
        super(
                Kind.KIND_QUEUE,
                Tables.QUEUES,
                QueueCommand::getObject,
                QueueTables.QUEUE_ITEMS,
                QueueTables.QUEUE_DELIVERIES,
                QueueTables.QUEUE_DELAYED,
                QueueTables.QUEUE_CONSUMERS,
                QueueDelays.QUEUE_TICKETS);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, QueueRow row, QueueCommand command) {
        QueueEditor queue = new QueueEditor(context, object, row);
        CommandOutcome outcome = QueueCommands.apply(queue, command);
        if (!(outcome instanceof CommandOutcome.Refused)) {
            context.handles().retainResults(outcome);
            queue.settle();
        }
        return outcome;
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        QueueEditor queue = QueueEditor.require(context, waiter.object());
        queue.waits().end(waiter, end);
        queue.settle(); // a producer behind it may have room now
    }

    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        boolean isDecided =
                QueueEditor.require(context, waiter.object()).waits().decided(waiter) != null;
        endWait(context, waiter, Waiter.End.CANCELLED);
        return !isDecided;
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        QueueEditor.require(context, object).settle();
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId object) {
        QueueEditor queue = QueueEditor.require(context, object);
        queue.delays().admitDue();
        queue.settle();
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        QueueEditor queue = QueueEditor.require(context, object);
        if (queue.row.getCondemned()) {
            return true; // a sweep removes the deliveries
        }
        queue.returnedBy(session);
        boolean all = queue.deliveries().giveBackAll(session);
        queue.settle();
        return all;
    }

    @Override
    public void acknowledged(ApplyContext context, ObjectId object, SessionId session, Returnable granted) {
        if (granted.getDelivered()) {
            return;
        }
        QueueRow row = require(context.rows(), object);
        if (row.getState() == State.OPEN && granted.getReferencesCount() == 0) { // nothing else changes for most items
            long inTransit = row.getInTransit() - granted.getItems();
            context.rows()
                    .upsert(
                            Tables.QUEUES,
                            QueueEditor.key(object),
                            row.toBuilder().setInTransit(inTransit).build());
            return;
        }
        QueueEditor queue = QueueEditor.require(context, object);
        queue.acknowledged(session, granted);
        queue.settle(); // after a shutdown, consumers wait as long as items may come back
    }

    @Override
    public void takeBack(ApplyContext context, ObjectId object, SessionId session, Reply reply) {
        QueueEditor queue = QueueEditor.require(context, object);
        queue.returnedBy(session);
        List<QueueItem> items = reply.getQueue().getItems().getItemsList();
        if (reply.getReturnable().getDelivered()) {
            queue.deliveries().takeBack(session, items);
        } else {
            queue.takeBack(new QueueReturns(queue).withFreeIds(items));
        }
        queue.settle();
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return parameters.getQueue().getMaxsize() >= 0
                ? parameters
                : parameters.toBuilder()
                        .setQueue(parameters.getQueue().toBuilder().setMaxsize(0))
                        .build();
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        QueueParameters queue = parameters.getQueue();
        if (queue.getMaxDeliveries() < 0 || (queue.getDeadLetter() != 0 && queue.getMaxDeliveries() == 0)) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "The limit of deliveries must be 0 (no limit) to " + Integer.MAX_VALUE
                            + ", and a queue with a dead-letter queue must have a limit.");
        }
        if (queue.getDeadLetter() != 0) {
            ObjectId deadLetter = new ObjectId(queue.getDeadLetter());
            if (context.rows().get(Tables.QUEUES, QueueEditor.key(deadLetter)) == null) {
                return context.objects().missing(deadLetter, Kind.KIND_QUEUE);
            }
            Refusal refusal = context.references().refusal(deadLetter);
            if (refusal != null) {
                return new CommandOutcome.Refused(refusal);
            }
            context.references().retain(deadLetter);
        }
        QueueRow row = QueueRow.newBuilder()
                .setMaxsize(Math.max(0, queue.getMaxsize()))
                .setMaxDeliveries(queue.getMaxDeliveries())
                .setDeadLetter(queue.getDeadLetter())
                .addAllDeadLetterBases(context.access().deadLetterBases(queue.getDeadLetter()))
                .setLastOrder(context.usedItemId())
                .setContents(context.revision())
                .setDeliveries(context.revision())
                .build();
        insert(context, object, row);
        return null;
    }

    @Override
    public void nameDeleted(ApplyContext context, ObjectId object) {
        QueueTeardown.reserveIds(context, object);
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        return QueueTeardown.destroy(context, object);
    }

    @Override
    public ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        return QueueReferences.trace(view, object, from, limit);
    }

    @Override
    public void releaseContents(ApplyContext context, ObjectId object) {
        QueueTeardown.releaseContents(context, object);
    }

    /** Removes rows of items, deliveries or consumers that a queue has left behind. */
    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return switch (contents) {
            case QUEUE -> QueueTeardown.sweepItems(context, QueueTables.QUEUE_ITEMS, number, from, limit);
            case QUEUE_DELIVERIES ->
                QueueTeardown.sweepItems(context, QueueTables.QUEUE_DELIVERIES, number, from, limit);
            case QUEUE_CONSUMERS -> context.sweeps().removeHolders(QueueTables.QUEUE_CONSUMERS, number, from, limit);
            case QUEUE_DELAYED -> QueueDelays.sweep(context, number, from, limit);
            default -> throw new IllegalArgumentException("a queue has no " + contents);
        };
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        QueueParameters queue = parameters.getQueue();
        text.add("maxsize", queue.getMaxsize());
        text.add("max_deliveries", queue.getMaxDeliveries());
        text.add("dead_letter", queue.getDeadLetter());
    }

    /** Answers a query for a queue. */
    public Answer.Builder answer(ReadContext context, QueueQuery query) {
        return answer(context, query.getObject(), row -> QueueQueryHandler.answer(context, row, query));
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, QueueRow queue, Inspection.Builder inspection) {
        inspection.setQueue(QueueQueryHandler.inspect(context, object, queue));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
