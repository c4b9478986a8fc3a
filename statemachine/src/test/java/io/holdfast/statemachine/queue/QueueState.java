// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueueItems;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.CommonReplies;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** State of a queue in a world: items by their order, deliveries and waiters. */
abstract class QueueState extends ObjectModel {
    /** Item with the number of its deliveries. */
    record Item(Value value, int deliveries) {}

    final TreeMap<Long, Item> items = new TreeMap<>();
    final TreeMap<Long, TreeMap<Long, Item>> delivered = new TreeMap<>();
    final DelayModel delayed = new DelayModel(this);
    /** Commands that wait, by the order in which they parked. */
    final TreeMap<Long, QueueCommand> wanted = new TreeMap<>();

    /** Joiners whose wait has ended but is not reported, by the order in which they parked. */
    private final Set<Long> joined = new TreeSet<>();

    /** Number of taken items whose outcomes are not acknowledged. */
    long inTransit;

    long unfinished;
    long deadLetters;
    /** True if a garbage collection has found the queue unreachable. */
    private boolean condemned;

    State state = State.OPEN;
    long last;
    long contents;
    long deliveries;
    private final List<Left> left = new ArrayList<>();

    /**
     * Reference that the queue does not hold any more.
     *
     * @param taker the session that has taken the value; 0 if none has
     */
    private record Left(long reference, long taker) {}

    QueueState(long id, Parameters parameters) {
        super(id, Kind.KIND_QUEUE, parameters);
        contents = id;
        deliveries = id;
    }

    long deadLetter() {
        return parameters.getQueue().getDeadLetter();
    }

    boolean hasRoomFor(int count) {
        long maxsize = parameters.getQueue().getMaxsize();
        return maxsize <= 0 || items.size() + delayed.size() + count <= maxsize;
    }

    /** Returns the waiters with a command of that type, oldest first. */
    List<ModelWait> waiting(QueueCommand.OperationCase sort) {
        return queue.stream()
                .filter(wait -> wanted.get(wait.order()).getOperationCase() == sort)
                .toList();
    }

    static List<Long> references(Value value) {
        return value.hasReference() ? List.of(value.getReference().getObject()) : List.of();
    }

    static void hold(WorldModel world, List<Value> values) {
        values.forEach(value -> references(value).forEach(world::retain));
    }

    void append(List<Value> values) {
        values.forEach(value -> items.put(++last, new Item(value, 0)));
        unfinished += values.size();
    }

    /** Adds the values of a put, and returns its reply. */
    Reply.Builder add(WorldModel world, QueuePut put) {
        if (put.getDelayNanos() == 0) {
            append(put.getValuesList());
            return CommonReplies.acknowledged();
        }
        long ticket = last + 1;
        put.getValuesList()
                .forEach(value -> delayed.add(world, ++last, new Item(value, 0), put.getDelayNanos(), false));
        unfinished += put.getValuesCount();
        return Reply.newBuilder().setQueue(QueueReply.newBuilder().setTicket(ticket));
    }

    @Override
    public void onTimer(WorldModel world) {
        delayed.onTimer(world);
        settle(world);
    }

    void park(WorldModel world, QueueCommand command, boolean timed, long timeout) {
        wanted.put(world.park(this, 0, timed ? (Long) timeout : null).order(), command);
    }

    boolean isOver() {
        return state == State.CLOSED
                || (state == State.DRAINING
                        && items.isEmpty()
                        && delivered.isEmpty()
                        && inTransit == 0
                        && delayed.size() == 0);
    }

    Reply.Builder take(WorldModel world, long session, QueueGet get) {
        QueueItems.Builder taken = QueueItems.newBuilder();
        while (taken.getItemsCount() < get.getMax() && !items.isEmpty()) {
            long order = items.firstKey();
            Item item = items.remove(order);
            if (get.getDeliver()) {
                item = new Item(item.value(), item.deliveries() + 1);
                delivered.computeIfAbsent(session, first -> new TreeMap<>()).put(order, item);
                world.hold(session, id);
            } else if (world.isReturnable(session) && world.canBeReferredTo(id)) {
                inTransit++;
                references(item.value()).forEach(world::reached);
            } else {
                handOver(item.value(), session);
            }
            taken.addItems(reported(order, item));
        }
        Reply.Builder reply =
                Reply.newBuilder().setQueue(QueueReply.newBuilder().setItems(taken));
        if (!get.getDeliver() && !world.canBeReferredTo(id)) {
            return reply; // nothing returns to a condemned queue
        }
        return world.given(
                session,
                reply,
                get.getDeliver()
                        ? Returnable.newBuilder().setObject(id).setDelivered(true)
                        : Returnable.newBuilder()
                                .setObject(id)
                                .setItems(taken.getItemsCount())
                                .addAllReferences(taken.getItemsList().stream()
                                        .flatMap(item -> references(item.getValue()).stream())
                                        .toList()));
    }

    static QueueItem reported(long order, Item item) {
        return QueueItem.newBuilder()
                .setId(order)
                .setValue(item.value())
                .setDeliveries(item.deliveries())
                .build();
    }

    private void releaseLater(Value value) {
        references(value).forEach(reference -> left.add(new Left(reference, 0)));
    }

    void handOver(Value value, long taker) {
        references(value).forEach(reference -> left.add(new Left(reference, taker)));
    }

    /** Finishes an item, and returns whether there was one. */
    boolean drop(@Nullable Item item) {
        if (item == null) {
            return false;
        }
        releaseLater(item.value());
        unfinished = Math.max(0, unfinished - 1);
        return true;
    }

    /** Finishes an item, which belongs to the session for good. */
    void acknowledge(Item item, long session) {
        handOver(item.value(), session);
        unfinished = Math.max(0, unfinished - 1);
    }

    void comesBack(WorldModel world, long order, Item item) {
        comesBack(world, order, item, 0);
    }

    void comesBack(WorldModel world, long order, Item item, long delay) {
        int most = parameters.getQueue().getMaxDeliveries();
        if (state == State.CLOSED) {
            drop(item);
        } else if (most > 0 && item.deliveries() >= most) {
            deadLetters++;
            boolean isGarbage = !references(item.value()).stream().allMatch(world::canBeReferredTo);
            if (!isGarbage && world.object(deadLetter()) instanceof QueueState grave) {
                world.touched(grave.id);
                grave.bury(world, item.value(), left);
            }
            drop(item);
        } else if (delay != 0) {
            delayed.add(world, order, item, delay, true);
        } else {
            items.put(order, item);
        }
    }

    private void bury(WorldModel world, Value value, List<Left> leftByTheOther) {
        if (state != State.CLOSED) {
            hold(world, List.of(value));
            append(List.of(value));
            serveAll(world);
            leftByTheOther.addAll(left);
            left.clear();
        }
    }

    /** Returns the order of the first item that is equal to the value; 0 if there is none. */
    long find(Value value) {
        return items.entrySet().stream()
                .filter(item -> TestValues.tell(item.getValue().value()).equals(TestValues.tell(value)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(0L);
    }

    boolean dropAll(WorldModel world) {
        boolean wasEmpty = items.isEmpty() && delayed.size() == 0;
        if (!wasEmpty) {
            world.sweepLater(references(items));
            unfinished = Math.max(0, unfinished - items.size() - delayed.size());
            items.clear();
            world.sweepLater(delayed.references());
            delayed.clear(world);
        }
        return wasEmpty;
    }

    static List<Long> references(Map<Long, Item> items) {
        return items.values().stream()
                .flatMap(item -> references(item.value()).stream())
                .toList();
    }

    /** Serves all waiters that can be served, and then releases references. */
    void settle(WorldModel world) {
        serveAll(world);
        List<Left> gone = List.copyOf(left);
        left.clear();
        for (Left each : gone) {
            if (each.taker() == 0) {
                world.release(each.reference());
            } else {
                world.handOver(each.reference(), each.taker());
            }
        }
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !queue.isEmpty() && next() != null;
    }

    @Override
    public void serve(WorldModel world) {
        settle(world);
    }

    private void serveAll(WorldModel world) {
        if (!world.mayServe(this)) {
            return;
        }
        if (unfinished == 0) {
            waiting(QueueCommand.OperationCase.JOIN).forEach(joiner -> joined.add(joiner.order()));
        }
        for (ModelWait next = next(); next != null; next = next()) {
            RefusalCode over = over(next);
            boolean isRefused = over != null || (!isJoiner(next) && world.isStale(next));
            if (!world.isServed(next, outcome -> outcome.hasRefused() == isRefused)) {
                return;
            }
            serve(world, next, over);
        }
    }

    private boolean isJoiner(ModelWait wait) {
        return wanted.get(wait.order()).hasJoin();
    }

    /** Returns the waiter that is served next; null if none can be. */
    private @Nullable ModelWait next() {
        List<ModelWait> putters = waiting(QueueCommand.OperationCase.PUT);
        List<ModelWait> getters = waiting(QueueCommand.OperationCase.GET);
        if (!putters.isEmpty() && state != State.OPEN) {
            return putters.get(0);
        }
        if (!getters.isEmpty() && !items.isEmpty()) {
            return getters.get(0);
        }
        if (!putters.isEmpty()
                && hasRoomFor(wanted.get(putters.get(0).order()).getPut().getValuesCount())) {
            return putters.get(0);
        }
        if (!getters.isEmpty() && isOver()) {
            return getters.get(0);
        }
        return waiting(QueueCommand.OperationCase.JOIN).stream()
                .filter(joiner -> joined.contains(joiner.order()))
                .findFirst()
                .orElse(null);
    }

    /** Returns why the waiter is refused; null if it is not. */
    private @Nullable RefusalCode over(ModelWait wait) {
        QueueCommand command = wanted.get(wait.order());
        boolean isOver = switch (command.getOperationCase()) {
            case PUT -> state != State.OPEN;
            case GET -> isOver();
            default -> condemned && joined.contains(wait.order());
        };
        return !isOver ? null : condemned ? RefusalCode.OBJECT_DELETED : RefusalCode.SHUT_DOWN;
    }

    private void serve(WorldModel world, ModelWait next, @Nullable RefusalCode over) {
        QueueCommand command = wanted.get(next.order());
        if (over != null) {
            world.unpark(next);
            forget(next);
            world.refused(next, over);
        } else if (command.hasGet() && world.isSessionEnding(next.session())) {
            world.unpark(next);
            forget(next);
        } else if (!command.hasJoin() && world.isStale(next)) {
            world.refusedAsStale(next);
            forget(next);
        } else if (command.hasGet()) {
            grant(world, next, take(world, next.session(), command.getGet()));
        } else {
            grant(world, next, add(world, command.getPut()));
        }
    }

    private void grant(WorldModel world, ModelWait wait, Reply.Builder reply) {
        world.unpark(wait);
        wanted.remove(wait.order());
        joined.remove(wait.order());
        world.done(Invariant.NO_LOST_WAKE_UP, wait.session(), wait.sequence(), reply);
    }

    @Override
    public void timedOut(WorldModel world, ModelWait wait) {
        if (!tellDecided(world, wait)) {
            super.timedOut(world, wait);
        }
    }

    @Override
    public boolean cancelled(WorldModel world, ModelWait wait) {
        return !tellDecided(world, wait) && super.cancelled(world, wait);
    }

    /** Ends a wait whose outcome is decided but not reported, and returns whether it was one. */
    private boolean tellDecided(WorldModel world, ModelWait wait) {
        RefusalCode over = over(wait);
        if (over == null && !joined.contains(wait.order())) {
            return false;
        }
        if (over != null) {
            world.unpark(wait);
            world.refused(wait, over);
            forget(wait);
        } else {
            grant(world, wait, CommonReplies.acknowledged());
        }
        settle(world);
        return true;
    }

    /** Removes a waiter, and releases the references of its values. */
    void forget(ModelWait wait) {
        joined.remove(wait.order());
        wanted.remove(wait.order()).getPut().getValuesList().forEach(this::releaseLater);
    }

    @Override
    public void waitRemoved(WorldModel world, ModelWait wait) {
        List<Value> values = wanted.remove(wait.order()).getPut().getValuesList();
        values.forEach(value -> references(value).forEach(world::release));
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        forget(wait);
        settle(world);
    }

    @Override
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        delivered.remove(session).forEach((order, item) -> comesBack(world, order, item));
        settle(world);
    }

    @Override
    public void sessionEndsPartly(WorldModel world, long session, Predicate<Long> isBack) {
        TreeMap<Long, Item> own = delivered.get(session);
        for (long order : List.copyOf(own.keySet())) {
            if (!isBack.test(order)) {
                break;
            }
            comesBack(world, order, own.remove(order));
        }
        settle(world);
    }

    @Override
    public long deliveries() {
        return deliveries;
    }

    @Override
    public List<Long> references() {
        List<Long> all = new ArrayList<>(references(items));
        wanted.values()
                .forEach(waiting -> waiting.getPut().getValuesList().forEach(value -> all.addAll(references(value))));
        delivered.values().forEach(own -> all.addAll(references(own)));
        all.addAll(delayed.references());
        if (deadLetter() != 0) {
            all.add(deadLetter());
        }
        return all;
    }

    @Override
    public void releaseContents(WorldModel world, View after) {
        leave(world, 0);
        condemned = true;
        state = State.CLOSED;
        QueueRow row = after.get(Tables.QUEUES, Tables.QUEUES.key(id));
        contents = row == null ? contents : row.getContents();
        deliveries = contents;
        unfinished = 0;
        settle(world);
    }

    @Override
    public void destroy(WorldModel world) {
        leave(world, deadLetter());
    }

    /**
     * Leaves the references of the items to a sweep. The references of waiting put commands are released with the
     * waits.
     */
    private void leave(WorldModel world, long last) {
        List<Long> left = new ArrayList<>(references(items));
        if (last != 0) {
            left.add(last);
        }
        world.sweepLater(left);
        List<Long> out = delivered.values().stream()
                .flatMap(own -> references(own).stream())
                .toList();
        world.sweepLater(out);
        world.sweepLater(delayed.references());
        delayed.clear(world);
        delivered.keySet().forEach(session -> world.drop(session, id));
        items.clear();
        delivered.clear();
    }
}
