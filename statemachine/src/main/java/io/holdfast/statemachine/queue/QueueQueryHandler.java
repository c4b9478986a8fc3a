// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.QueueAnswer;
import io.holdfast.protocol.v1.QueueConsumer;
import io.holdfast.protocol.v1.QueueFind;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.QueueQuery;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.QueueConsumerRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;

/** Answers queries for queues. */
final class QueueQueryHandler {
    /** Maximum number of items that one query reads, even if it allows more: the reads delay the log. */
    static final int PAGE_ITEMS = 2_500;

    private QueueQueryHandler() {}

    static Answer.Builder answer(ReadContext context, QueueRow queue, QueueQuery query) {
        return switch (query.getQuestionCase()) {
            case SIZE ->
                answer(QueueAnswer.newBuilder().setSize(queue.getSize()).setDelayed(queue.getDelayed()));
            case PAGE -> page(context, queue, query.getPage());
            case FIND -> find(context.view(), queue, query.getFind());
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    private static Answer.Builder page(ReadContext context, QueueRow queue, QueuePage page) {
        if (page.getLimit() < 1 || page.getLimit() > Limits.PAGE_ROWS || page.getAfter() < 0) {
            return QueryRefusals.malformed("a page must have 1 to " + Limits.PAGE_ROWS + " items, not "
                    + page.getLimit() + ", and must begin behind the 'next' of another page");
        }
        int limit = Math.min(page.getLimit(), PAGE_ITEMS);
        return answer(
                page.hasWithheld()
                        ? QueueAnswer.newBuilder()
                                .setWithheld(QueueReader.withheld(context, queue, page.getWithheld(), limit))
                        : QueueAnswer.newBuilder()
                                .setItems(QueueReader.page(context.view(), queue, page.getAfter(), limit)));
    }

    private static Answer.Builder find(View view, QueueRow queue, QueueFind find) {
        String problem = QueueCommands.problem(find.getValue(), find.getAfter());
        return problem != null
                ? QueryRefusals.malformed(problem)
                : answer(QueueAnswer.newBuilder()
                        .setFound(QueueReader.find(view, queue, find.getValue(), find.getAfter(), PAGE_ITEMS)));
    }

    /** Returns the state of a queue. */
    static QueueInspection inspect(ReadContext context, ObjectId object, QueueRow queue) {
        QueueInspection.Builder state = QueueInspection.newBuilder()
                .setState(queue.getState())
                .setSize(queue.getSize())
                .setDelivered(queue.getDelivered())
                .setUnfinished(queue.getUnfinished())
                .setConsumersTotal(queue.getConsumers())
                .setGetters(WaiterQueues.inspect(context, object, queue.getGetters()))
                .setPutters(WaiterQueues.inspect(context, object, queue.getPutters()))
                .setJoiners(WaiterQueues.inspect(context, object, queue.getJoiners()));
        if (queue.getDeadLetters() > 0) {
            state.setDeadLetters(queue.getDeadLetters());
        }
        if (queue.getDelayed() > 0) {
            long deadline =
                    QueueDelays.first(context.view(), queue, 1).get(0).key().number(1);
            state.setDelayed(queue.getDelayed()).setNextDueNanos(Math.max(0, deadline - context.now()));
        }
        Key consumers = QueueTables.QUEUE_CONSUMERS.key(object.value());
        // An unreachable queue has no consumers any more, even if later entries have not removed all their rows yet.
        int limit = queue.getCondemned() ? 0 : Limits.INSPECTED_WAITERS;
        for (View.Row<QueueConsumerRow> consumer : context.view().scan(QueueTables.QUEUE_CONSUMERS, consumers, limit)) {
            SessionId session = new SessionId(consumer.key().number(1));
            state.addConsumers(QueueConsumer.newBuilder()
                    .setOwner(Sessions.owner(context.view(), session, 0))
                    .setDeliveries(consumer.row().getCount()));
        }
        return state.build();
    }

    private static Answer.Builder answer(QueueAnswer.Builder answer) {
        return Answer.newBuilder().setQueue(answer);
    }
}
