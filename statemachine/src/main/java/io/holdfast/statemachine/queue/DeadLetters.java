// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.QueueRedrive;
import io.holdfast.protocol.v1.QueueRedriven;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Moves dead letters back to their queue. */
final class DeadLetters {
    /** Maximum number of items that one command checks. */
    private static final int CHECKED = 500;

    private DeadLetters() {}

    /** Applies the command. The caller settles the queue. */
    static CommandOutcome redrive(QueueEditor queue, QueueRedrive command) {
        CommandOutcome refusal = refusal(queue, command);
        if (refusal != null) {
            return refusal;
        }
        QueueEditor dead = QueueEditor.require(queue.context, new ObjectId(command.getDeadLetter()));
        QueueRedrive.Builder rest = command.toBuilder();
        if (command.getThrough() == 0) {
            rest.setThrough(dead.row.getLastOrder());
        }
        boolean isFinished = moveSome(dead, queue, rest);
        dead.settle();
        QueueRedriven.Builder result = QueueRedriven.newBuilder().setMoved(command.getMax() - rest.getMax());
        if (!isFinished) {
            result.setNext(rest);
        }
        return new CommandOutcome.Done(
                Reply.newBuilder().setQueue(QueueReply.newBuilder().setRedriven(result)));
    }

    private static @Nullable CommandOutcome refusal(QueueEditor queue, QueueRedrive command) {
        if (queue.context.version() < ClusterVersions.REDRIVES) {
            return CommandOutcome.unsupported();
        }
        if (queue.row.getDeadLetter() == 0) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "The queue has no dead-letter queue. Name the queue that the dead letters came from.");
        }
        if (command.getDeadLetter() != queue.row.getDeadLetter()) {
            return CommandOutcome.malformed("it does not name the dead-letter queue of this queue");
        }
        if (command.getMax() < 1) {
            return CommandOutcome.malformed("its maximum is " + command.getMax() + " items, and must be at least one");
        }
        boolean isFirst = command.getAfter() == 0 && command.getThrough() == 0;
        if (!isFirst && (command.getAfter() < 0 || command.getAfter() >= command.getThrough())) {
            return CommandOutcome.malformed("its range is not that of the 'next' of a previous answer");
        }
        return queue.row.getState() == QueueInspection.State.OPEN ? null : QueueWaiters.shutDown();
    }

    /** Moves items, and removes them from {@code rest}. Returns whether no further command is needed. */
    private static boolean moveSome(QueueEditor dead, QueueEditor queue, QueueRedrive.Builder rest) {
        List<View.Row<QueueItemRow>> items =
                QueueReader.from(queue.context.rows(), dead.row.build(), rest.getAfter() + 1, CHECKED);
        long weight = 0;
        for (int i = 0; i < items.size() && weight < Limits.PAGE_BYTES; i++) {
            long id = items.get(i).key().number(1);
            QueueItemRow item = items.get(i).row();
            boolean isFull = !queue.hasRoomFor(1) || queue.row.getPutters().getLength() > 0;
            if (id > rest.getThrough() || rest.getMax() == 0 || isFull) {
                return true;
            }
            if (mayMove(item, queue)) {
                queue.retain(item.getValue());
                queue.append(List.of(item.getValue()));
                dead.discard(id);
                rest.setMax(rest.getMax() - 1);
            }
            rest.setAfter(id);
            weight += ValueWeight.moved(item.getValue());
        }
        return items.isEmpty() || rest.getMax() == 0 || rest.getAfter() == rest.getThrough();
    }

    /** Several queues may share a dead-letter queue. An item without an existing origin can go to any of them. */
    private static boolean mayMove(QueueItemRow item, QueueEditor queue) {
        long origin = item.getOrigin();
        boolean isOfOther = origin != 0
                && origin != queue.object.value()
                && queue.context.rows().get(Tables.QUEUES, Tables.QUEUES.key(origin)) != null;
        return !isOfOther && queue.context.references().refusal(item.getValue()) == null;
    }
}
