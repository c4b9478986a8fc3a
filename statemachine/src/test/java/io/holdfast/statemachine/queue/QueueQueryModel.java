// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueCommand.OperationCase;
import io.holdfast.protocol.v1.QueueConsumer;
import io.holdfast.protocol.v1.QueueFind;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.QueueQuery;
import io.holdfast.protocol.v1.QueueSize;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.TreeMap;

/** Queries for a queue, and their expected answers. */
final class QueueQueryModel {
    private QueueQueryModel() {}

    static Query.Builder question(SeededRandom random, long queue) {
        QueueQuery.Builder query = QueueQuery.newBuilder().setObject(queue);
        switch (random.below(4)) {
            case 0 -> query.setSize(QueueSize.getDefaultInstance());
            case 1 -> query.setFind(QueueFind.newBuilder().setValue(TestValues.integer(random.below(3))));
            case 2 ->
                query.setPage(
                        QueuePage.newBuilder().setLimit(random.between(1, 4)).setAfter(random.below(20)));
            default -> {
                return Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(queue));
            }
        }
        return Query.newBuilder().setQueue(query);
    }

    static boolean isRight(QueueModel model, Query query, Answer answer, WorldModel world) {
        QueueQuery asked = query.getQueue();
        return switch (asked.getQuestionCase()) {
            case SIZE ->
                answer.getQueue().getSize() == model.items.size()
                        && answer.getQueue().getDelayed() == model.delayed.size();
            case FIND ->
                answer.getQueue().getFound().getId()
                                == model.find(asked.getFind().getValue())
                        && answer.getQueue().getFound().getNext() == 0;
            case PAGE -> page(model, asked.getPage(), answer);
            case QUESTION_NOT_SET -> answer.getInspection().getQueue().equals(inspection(model, world));
        };
    }

    private static boolean page(QueueModel model, QueuePage page, Answer answer) {
        List<QueueItem> right = model.items.tailMap(page.getAfter(), false).entrySet().stream()
                .limit(page.getLimit())
                .map(item -> QueueState.reported(item.getKey(), item.getValue()))
                .toList();
        long next = answer.getQueue().getItems().getNext();
        return answer.getQueue().getItems().getItemsList().equals(right)
                && (right.size() < page.getLimit()
                        ? next == 0
                        : next == right.get(right.size() - 1).getId());
    }

    private static QueueInspection inspection(QueueModel model, WorldModel world) {
        QueueInspection.Builder right = QueueInspection.newBuilder()
                .setState(model.state)
                .setSize(model.items.size())
                .setDelivered(model.delivered.values().stream()
                        .mapToInt(TreeMap::size)
                        .sum())
                .setUnfinished(model.unfinished)
                .mergeFrom(deadLetters(model))
                .setConsumersTotal(model.delivered.size())
                .setGetters(WaitQueueRows.inspection(model.waiting(OperationCase.GET), world))
                .setPutters(WaitQueueRows.inspection(model.waiting(OperationCase.PUT), world))
                .setJoiners(WaitQueueRows.inspection(model.waiting(OperationCase.JOIN), world));
        model.delivered.forEach((session, own) -> right.addConsumers(QueueConsumer.newBuilder()
                .setOwner(WaitQueueRows.owner(session, 0))
                .setDeliveries(own.size())));
        if (model.delayed.size() > 0) {
            long deadline = model.delayed.inOrder().get(0).deadline();
            right.setDelayed(model.delayed.size()).setNextDueNanos(Math.max(0, deadline - world.now()));
        }
        return right.build();
    }

    private static QueueInspection deadLetters(QueueState model) {
        return model.deadLetters == 0
                ? QueueInspection.getDefaultInstance()
                : QueueInspection.newBuilder().setDeadLetters(model.deadLetters).build();
    }
}
