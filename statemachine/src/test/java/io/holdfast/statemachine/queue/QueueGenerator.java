// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QueueParameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Generates queues and their commands. */
public final class QueueGenerator implements KindGenerator {
    private static final int SETTLED_AT_ONCE = 12;

    /** Value whose outcomes are large enough for LARGE_REPLIES. */
    private static final Value LARGE = TestValues.text("large ".repeat(800));

    private static final List<Long> MAXSIZES = List.of(-1L, 0L, 1L, 2L, 2L, 3L, 3L);

    @Override
    public int weight() {
        return 3;
    }

    @Override
    public int crowdWeight() {
        return 2;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(Tables.QUEUES, QueueTables.QUEUE_CONSUMERS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        List<Long> queues = world.objects().stream()
                .filter(object -> object.kind == Kind.KIND_QUEUE)
                .map(object -> object.id)
                .toList();
        long deadLetter = queues.isEmpty() || random.oneIn(2)
                ? random.oneIn(30) ? world.liveObject(random) : 0
                : random.pick(queues);
        return QueueDsl.parameters(
                random.pick(MAXSIZES),
                deadLetter == 0 || random.oneIn(40) ? random.below(2) : random.between(1, 2),
                deadLetter);
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        QueueParameters queue = parameters.getQueue();
        if (queue.getDeadLetter() == 0) {
            return null;
        }
        ObjectModel deadLetter = world.object(queue.getDeadLetter());
        if (queue.getMaxDeliveries() == 0) {
            return RefusalCode.INVALID_ARGUMENT;
        }
        if (deadLetter == null || deadLetter.kind != Kind.KIND_QUEUE) {
            return WorldModel.missing(queue.getDeadLetter(), deadLetter != null);
        }
        return world.canBeReferredTo(deadLetter.id) ? null : RefusalCode.OBJECT_DELETED;
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        QueueParameters queue = parameters.getQueue();
        return QueueDsl.parameters(Math.max(0, queue.getMaxsize()), queue.getMaxDeliveries(), queue.getDeadLetter());
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new QueueModel(id, parameters);
    }

    private static Value value(SeededRandom random, WorldModel world) {
        return switch (random.below(10)) {
            case 0, 1, 2, 3 -> TestValues.reference(new ObjectId(world.liveObject(random)));
            case 4 -> random.oneIn(6) ? TestValues.value("?") : random.oneIn(8) ? LARGE : TestValues.value("null");
            default -> TestValues.integer(random.below(3));
        };
    }

    private static List<Value> values(SeededRandom random, WorldModel world) {
        List<Value> values = new ArrayList<>();
        for (int i = random.oneIn(30) ? 0 : random.oneIn(3) ? random.between(2, 4) : 1; i > 0; i--) {
            values.add(value(random, world));
        }
        return values;
    }

    private static @Nullable Long timeout(SeededRandom random) {
        return random.oneIn(3) ? null : (Long) (long) (random.oneIn(5) ? 0 : random.between(1, 80));
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        ObjectId queue = new ObjectId(object);
        return switch (random.below(3)) {
            case 0 -> QueueDsl.get(queue, random.between(1, 3), timeout(random));
            case 1 -> QueueDsl.receive(queue, random.between(1, 3), timeout(random));
            default -> {
                Value value = random.oneIn(3) ? TestValues.reference(queue) : TestValues.integer(1);
                yield QueueDsl.put(queue, Collections.nCopies(random.between(1, 3), value), timeout(random));
            }
        };
    }

    @Override
    public List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        ObjectId queue = new ObjectId(object);
        return switch (random.below(6)) {
            case 0 -> Collections.nCopies(random.between(most / 4, most), QueueDsl.join(queue, timeout(random)));
            case 1 -> List.of(many(queue), many(queue), many(queue), many(queue), QueueDsl.clear(queue));
            case 2, 3 -> getters(random, queue, most);
            case 4 ->
                random.oneIn(2)
                        ? getters(random, queue, most)
                        : Collections.nCopies(
                                4,
                                QueueDsl.delayed(
                                        QueueDsl.put(queue, Collections.nCopies(12, TestValues.integer(1)), 50L),
                                        delay(random)));
            default -> KindGenerator.super.crowd(random, object, most, world);
        };
    }

    /** Lets a getter wait for dead letters, or a put of one value find room behind a waiting put of several. */
    @Override
    public List<Command.Builder> towardsRareState(SeededRandom random, WorldModel world) {
        if (!random.oneIn(3) || !(world.object(world.liveObject(random)) instanceof QueueModel model)) {
            return List.of();
        }
        ObjectId queue = new ObjectId(model.id);
        QueueParameters parameters = model.parameters.getQueue();
        Command.Builder one = QueueDsl.put(queue, List.of(TestValues.integer(1)), 0L);
        if (parameters.getDeadLetter() != 0) {
            ObjectId deadLetter = new ObjectId(parameters.getDeadLetter());
            List<Command.Builder> commands = new ArrayList<>(
                    List.of(QueueDsl.clear(deadLetter), QueueDsl.get(deadLetter, 3, 200L), QueueDsl.clear(queue), one));
            for (int i = 0; i < parameters.getMaxDeliveries(); i++) {
                commands.add(QueueDsl.receive(queue, 1, 0L));
                commands.add(QueueDsl.giveBack(queue, List.of(model.last + 1))); // unless another put comes first
            }
            return List.copyOf(commands);
        }
        List<Value> full = Collections.nCopies((int) Math.max(1, parameters.getMaxsize()), TestValues.integer(2));
        return List.of(QueueDsl.clear(queue), one, QueueDsl.put(queue, full, 20L), one);
    }

    /** Returns many get commands, then a put command that completes them, then one more. */
    private static List<Command.Builder> getters(SeededRandom random, ObjectId queue, int most) {
        List<Command.Builder> crowd = new ArrayList<>(Collections.nCopies(most / 2, QueueDsl.get(queue, 1, null)));
        for (int i = random.between(1, 4); i > 0; i--) {
            crowd.add(QueueDsl.put(queue, Collections.nCopies(random.between(2, 40), TestValues.integer(1)), 50L));
            crowd.add(QueueDsl.get(queue, 1, 0L));
        }
        return crowd;
    }

    private static Command.Builder many(ObjectId queue) {
        return QueueDsl.put(queue, Collections.nCopies(40, TestValues.integer(1)), 50L);
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        ObjectId queue = new ObjectId(object);
        return switch (random.below(6)) {
            case 0 -> List.of(QueueDsl.clear(queue));
            case 1 -> random.oneIn(4) ? List.of(QueueDsl.shutdown(queue, random.oneIn(3))) : List.of(many(queue));
            case 2 -> List.of(QueueDsl.get(queue, 12, 0L));
            case 3 -> List.of(QueueDsl.receive(queue, 12, 0L));
            default -> List.of(many(queue), QueueDsl.get(queue, 1, 0L));
        };
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId queue = new ObjectId(object);
        long before = world.object(object) instanceof QueueModel model ? model.idBeforeFirst : 0;
        return switch (random.below(40)) {
            case 0 -> QueueDsl.get(queue, random.below(2) - 1, timeout(random));
            case 1, 2, 3, 4, 5 -> QueueDsl.get(queue, random.between(1, 3), timeout(random));
            case 6, 7, 8, 9, 10, 11 -> QueueDsl.receive(queue, random.between(1, 3), timeout(random));
            case 12, 13, 14 -> QueueDsl.taskDone(queue, random.below(3));
            case 15, 16 -> QueueDsl.join(queue, timeout(random));
            case 17 -> QueueDsl.remove(queue, value(random, world));
            case 18 -> QueueDsl.removeItem(queue, before + random.below(30));
            case 19 -> random.oneIn(3) ? QueueDsl.clear(queue) : QueueDsl.removeItem(queue, before + random.below(10));
            case 20 -> QueueDsl.shutdown(queue, random.oneIn(3));
            case 22, 23, 24, 25, 26 -> settling(random, queue, ids(random, object, session, world));
            case 21, 27 -> QueueDsl.cancelDelayed(queue, ticket(random, world.object(object)));
            case 28, 29, 30, 31 ->
                QueueDsl.delayed(QueueDsl.put(queue, values(random, world), timeout(random)), delay(random));
            default -> QueueDsl.put(queue, values(random, world), timeout(random));
        };
    }

    /** Returns a command that acknowledges or returns the deliveries. */
    static Command.Builder settling(SeededRandom random, ObjectId queue, List<Long> ids) {
        return random.oneIn(2)
                ? QueueDsl.acknowledge(queue, ids)
                : QueueDsl.delayed(QueueDsl.giveBack(queue, ids), random.oneIn(2) ? delay(random) : 0);
    }

    /** Returns a command whose result depends on the delayed items of the queue. */
    static Command.Builder whileDelayed(SeededRandom random, QueueModel model) {
        ObjectId queue = new ObjectId(model.id);
        return switch (random.below(12)) {
            case 0 -> QueueDsl.clear(queue);
            case 1 -> random.oneIn(2) ? QueueDsl.shutdown(queue, false) : QueueDsl.join(queue, timeout(random));
            case 2, 3 -> QueueDsl.cancelDelayed(queue, ticket(random, model));
            case 4, 5, 6 -> QueueDsl.receive(queue, 1, timeout(random));
            default -> QueueDsl.delayed(QueueDsl.put(queue, List.of(TestValues.integer(1)), 5L), random.between(1, 15));
        };
    }

    private static long delay(SeededRandom random) {
        return random.oneIn(40) ? -1 : random.between(1, 60);
    }

    /** Returns a ticket, which is that of a delayed item in most cases. */
    private static long ticket(SeededRandom random, @Nullable ObjectModel object) {
        if (!(object instanceof QueueModel queue)) {
            return 1;
        }
        return queue.delayed.size() == 0 || random.oneIn(4)
                ? queue.last - random.below(5)
                : random.pick(queue.delayed.inOrder()).ticket();
    }

    @Override
    public void appendRare(RareOperations rare) {
        String queue = "queue { object: " + rare.open("rare/delayed", "queue {}");
        rare.done(queue + " put { values { integer: 1 } } }");
        long id = rare.done(queue + " get { max: 1 deliver: true } }")
                .getQueue()
                .getItems()
                .getItems(0)
                .getId();
        rare.done(queue + " nack { ids: " + id + " delay_nanos: 9 } }");
        long ticket = rare.done(queue + " put { values { integer: 2 } values { integer: 3 } delay_nanos: 5 } }")
                .getQueue()
                .getTicket();
        rare.done(queue + " cancel_delayed { ticket: " + ticket + " } }");
    }

    /** Returns ids of deliveries, which the session has in most cases, in any order. */
    private static List<Long> ids(SeededRandom random, long object, long session, WorldModel world) {
        List<Long> ids = new ArrayList<>();
        if (world.object(object) instanceof QueueModel queue) {
            ids.addAll(queue.delivered.getOrDefault(session, new TreeMap<>()).keySet());
        }
        if (random.oneIn(3)) {
            Collections.reverse(ids);
        }
        if (random.oneIn(12)) {
            ids.add(random.oneIn(2) || ids.isEmpty() ? (long) random.below(20) : ids.get(0));
        }
        return ids.subList(0, Math.min(ids.size(), random.oneIn(2) ? 1 : SETTLED_AT_ONCE));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasQueue() && !command.getQueue().hasGet();
    }

    @Override
    public List<String> reads() {
        return List.of("queue.size");
    }
}
