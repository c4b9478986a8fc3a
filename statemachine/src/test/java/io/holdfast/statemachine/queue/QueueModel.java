// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.QueueRemoved;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.CommonReplies;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Model of a queue: its commands, and the checks of its rows and answers. */
final class QueueModel extends QueueState {
    long idBeforeFirst;

    QueueModel(long id, Parameters parameters) {
        super(id, parameters);
    }

    @Override
    public void nameDeleted(WorldModel world) {
        world.usedItemId = Math.max(world.usedItemId, last);
    }

    @Override
    public void created(WorldModel world) {
        idBeforeFirst = world.usedItemId;
        last = idBeforeFirst;
        if (deadLetter() != 0) {
            world.retain(deadLetter());
        }
    }

    @Override
    public Object watched() {
        return List.of(List.copyOf(items.keySet()), unfinished, state);
    }

    @Override
    public void apply(WorldModel world, Command command) {
        QueueCommand operation = command.getQueue();
        switch (operation.getOperationCase()) {
            case PUT -> put(world, operation);
            case GET -> get(world, operation);
            case ACK -> settleDeliveries(world, operation.getAck().getIdsList(), true, 0);
            case NACK ->
                settleDeliveries(
                        world,
                        operation.getNack().getIdsList(),
                        false,
                        operation.getNack().getDelayNanos());
            case TASK_DONE -> taskDone(world, operation.getTaskDone().getCount());
            case JOIN -> join(world, operation);
            case REMOVE -> remove(world, operation.getRemove().getValue());
            case REMOVE_ITEM -> {
                boolean was = drop(items.remove(operation.getRemoveItem().getId()));
                settle(world);
                world.decided(was);
            }
            case CANCEL_DELAYED -> {
                boolean was = drop(delayed.cancel(operation.getCancelDelayed().getTicket()));
                settle(world);
                world.decided(was);
            }
            case REDRIVE -> throw new AssertionError("no generator sends a redrive");
            case CLEAR -> clear(world);
            case SHUTDOWN -> shutdown(world, operation.getShutdown().getImmediate());
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void put(WorldModel world, QueueCommand command) {
        QueuePut put = command.getPut();
        int count = put.getValuesCount();
        for (Value value : put.getValuesList()) {
            List<Long> dead = references(value).stream()
                    .filter(reference -> !world.canBeReferredTo(reference))
                    .toList();
            if (value.getKindCase() == Value.KindCase.KIND_NOT_SET || !dead.isEmpty()) {
                world.refused(dead.isEmpty() ? RefusalCode.INVALID_ARGUMENT : WorldModel.missing(dead.get(0), false));
                return;
            }
        }
        long maxsize = parameters.getQueue().getMaxsize();
        if (count == 0) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else if (state != State.OPEN) {
            world.refused(RefusalCode.SHUT_DOWN);
        } else if (maxsize > 0 && count > maxsize) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else if (waiting(QueueCommand.OperationCase.PUT).isEmpty() && hasRoomFor(count)) {
            hold(world, put.getValuesList());
            Reply.Builder reply = add(world, put);
            settle(world);
            world.done(reply);
        } else if (put.hasTimeoutNanos() && put.getTimeoutNanos() == 0) {
            world.timedOut();
        } else {
            hold(world, put.getValuesList());
            park(world, command, put.hasTimeoutNanos(), put.getTimeoutNanos());
        }
    }

    private void get(WorldModel world, QueueCommand command) {
        QueueGet get = command.getGet();
        if (get.getMax() < 1 || get.getMax() > 10_000) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else if (!items.isEmpty() && waiting(QueueCommand.OperationCase.GET).isEmpty()) {
            Reply.Builder taken = take(world, world.session(), get);
            settle(world);
            world.done(taken);
        } else if (isOver()) {
            world.refused(RefusalCode.SHUT_DOWN);
        } else if (get.hasTimeoutNanos() && get.getTimeoutNanos() == 0) {
            world.timedOut();
        } else {
            park(world, command, get.hasTimeoutNanos(), get.getTimeoutNanos());
        }
    }

    private void settleDeliveries(WorldModel world, List<Long> ids, boolean done, long delay) {
        TreeMap<Long, Item> own = delivered.getOrDefault(world.session(), new TreeMap<>());
        if (ids.isEmpty()) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        if (!own.keySet().containsAll(ids) || new LinkedHashSet<>(ids).size() < ids.size()) {
            world.refused(RefusalCode.NOT_HELD);
            return;
        }
        for (long order : ids) {
            Item item = own.remove(order);
            if (done) {
                acknowledge(item, world.session());
            } else {
                comesBack(world, order, item, delay);
            }
        }
        if (own.isEmpty()) {
            delivered.remove(world.session());
            world.drop(world.session(), id);
        }
        settle(world);
        world.acknowledged();
    }

    @Override
    public void received(WorldModel world, long session, Reply reply) {
        if (!reply.getReturnable().getDelivered()) {
            for (QueueItem item : reply.getQueue().getItems().getItemsList()) {
                inTransit--;
                handOver(item.getValue(), session);
            }
            settle(world);
        }
    }

    @Override
    public void takeBack(WorldModel world, long session, Reply reply) {
        for (QueueItem item : reply.getQueue().getItems().getItemsList()) {
            if (!reply.getReturnable().getDelivered()) {
                inTransit--;
                comesBack(world, item.getId(), new Item(item.getValue(), item.getDeliveries()));
            } else if (isDelivered(session, item)) {
                delivered.get(session).remove(item.getId());
                comesBack(world, item.getId(), new Item(item.getValue(), item.getDeliveries() - 1));
            }
        }
        if (delivered.containsKey(session) && delivered.get(session).isEmpty()) {
            delivered.remove(session);
            world.drop(session, id);
        }
        settle(world);
    }

    /**
     * Returns whether the session still has that delivery. The item may have been returned and delivered to it again.
     */
    private boolean isDelivered(long session, QueueItem item) {
        Item own = delivered.getOrDefault(session, new TreeMap<>()).get(item.getId());
        return own != null && own.deliveries() == item.getDeliveries();
    }

    private void taskDone(WorldModel world, long count) {
        if (count < 1) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else if (count > unfinished) {
            world.refused(RefusalCode.OVER_RELEASE);
        } else {
            unfinished -= count;
            settle(world);
            world.acknowledged();
        }
    }

    private void join(WorldModel world, QueueCommand command) {
        if (unfinished == 0) {
            world.acknowledged();
        } else if (command.getJoin().hasTimeoutNanos() && command.getJoin().getTimeoutNanos() == 0) {
            world.timedOut();
        } else {
            park(
                    world,
                    command,
                    command.getJoin().hasTimeoutNanos(),
                    command.getJoin().getTimeoutNanos());
        }
    }

    private void remove(WorldModel world, Value value) {
        if (value.getKindCase() == Value.KindCase.KIND_NOT_SET) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        long order = find(value);
        drop(items.remove(order));
        settle(world);
        world.done(Reply.newBuilder()
                .setQueue(QueueReply.newBuilder()
                        .setRemoved(QueueRemoved.newBuilder().setDone(order != 0))));
    }

    private void clear(WorldModel world) {
        boolean wasEmpty = dropAll(world);
        settle(world);
        long revision = world.done(CommonReplies.acknowledged());
        contents = wasEmpty ? contents : revision;
    }

    private void shutdown(WorldModel world, boolean immediate) {
        boolean keepsContents = true;
        if (immediate) {
            keepsContents = dropAll(world);
            state = State.CLOSED;
        } else if (state == State.OPEN) {
            state = State.DRAINING;
        }
        settle(world);
        long revision = world.done(CommonReplies.acknowledged());
        contents = keepsContents ? contents : revision;
    }

    @Override
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        TreeMap<Long, Item> own = delivered.get(session);
        if (own == null && delayed.isDueSoon(world) && random.oneIn(3)) {
            return QueueGenerator.whileDelayed(random, this);
        }
        return own == null ? null : QueueGenerator.settling(random, new ObjectId(id), List.copyOf(own.keySet()));
    }

    @Override
    public void check(View view, WorldModel world) {
        QueueRowsCheck.check(view, this, world);
    }

    @Override
    public void checkGone(View view) {
        unless(QueueRowsCheck.areGone(view, this), Invariant.NOTHING_LEFT, "queue %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return QueueQueryModel.question(random, id);
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        unless(
                QueueQueryModel.isRight(this, query, answer, world),
                Invariant.SEMANTICS,
                "queue %s: %s to %s",
                id,
                answer,
                query);
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        return Observation.of(items.size());
    }
}
