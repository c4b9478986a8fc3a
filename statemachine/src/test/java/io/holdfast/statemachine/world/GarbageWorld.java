// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.DropHandle;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Tables;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Graph of dicts whose references change while a garbage collection runs, with a row or two per entry. Reachable dicts
 * must not change, and dicts that were unreachable when a collection began must be deleted when it ends.
 */
public final class GarbageWorld {
    private static final int KEYS = 4;
    private static final int ROOTS = 3;

    private final SeededRandom random;
    private final Script script = new Script();
    private final SessionId session = script.open("a");
    private final Set<Long> roots = new TreeSet<>();
    /** References of each dict, by key. */
    private final Map<Long, Map<Integer, Long>> dicts = new TreeMap<>();
    /** Dicts that were unreachable when the collection began. */
    private final Set<Long> unreached = new TreeSet<>();

    private boolean collecting;

    public GarbageWorld(long seed) {
        random = new SeededRandom(seed);
        for (int i = 0; i < ROOTS; i++) {
            long root =
                    script.openObject(session, "root" + i, DictDsl.PARAMETERS).value();
            roots.add(root);
            dicts.put(root, new TreeMap<>());
        }
    }

    /** Runs that number of steps. Throws a {@link Violation} if an invariant is violated. */
    public void run(int steps) {
        for (int step = 0; step < steps; step++) {
            act();
            if (!collecting && random.oneIn(15)) {
                begin();
            }
            if (random.oneIn(100)) {
                script.restart();
            }
        }
        for (int i = 0; i < 2; i++) { // the running collection, and one for the objects that it has missed
            finish();
            begin();
            finish();
        }
        dicts.keySet().retainAll(reached());
        unless(
                script.view()
                                .scan(Tables.OBJECTS, Tables.OBJECTS.key(), Integer.MAX_VALUE)
                                .size()
                        == dicts.size(),
                Invariant.GARBAGE,
                "more is left than %s",
                dicts);
    }

    /** Returns the name of the invariant that is violated within that number of steps; an empty string if none is. */
    public static String violated(long seed, int steps) {
        try {
            new GarbageWorld(seed).run(steps);
            return "";
        } catch (Violation violation) {
            return violation.invariant().name();
        }
    }

    private void act() {
        List<Long> reached = List.copyOf(reached());
        long from = random.pick(reached);
        int key = random.below(KEYS);
        switch (random.below(10)) {
            case 0, 1, 2 -> create(from, key);
            case 3, 4 -> put(from, key, random.pick(reached));
            case 5, 6 -> remove(from, key);
            // A client may remember an unreachable dict.
            case 7 -> put(from, key, random.pick(List.copyOf(dicts.keySet())));
            default -> move(from, key, random.pick(reached));
        }
        check();
    }

    private void create(long in, int key) {
        Outcome created =
                call(Command.newBuilder().setCreate(CreateObject.newBuilder().setParameters(DictDsl.PARAMETERS)));
        long object = created.getDone().getOpened().getObject();
        dicts.put(object, new TreeMap<>());
        put(in, key, object);
        call(Command.newBuilder().setDrop(DropHandle.newBuilder().setObject(object)));
    }

    private void put(long in, int key, long object) {
        Outcome outcome = call(
                DictDsl.put(new ObjectId(in), TestValues.integer(key), TestValues.reference(new ObjectId(object))));
        if (outcome.hasDone()) {
            dicts.get(in).put(key, object);
            unreached.removeAll(closure(Set.of(object)));
        } else {
            unless(
                    outcome.getRefused().getCode() == RefusalCode.OBJECT_DELETED
                            && !reached().contains(object),
                    Invariant.GARBAGE,
                    "%s can be reached, and is reported as %s",
                    object,
                    outcome);
        }
    }

    private void remove(long from, int key) {
        call(DictDsl.remove(new ObjectId(from), TestValues.integer(key)));
        dicts.get(from).remove(key);
    }

    private void move(long from, int key, long to) {
        Long object = dicts.get(from).get(key);
        if (object != null) {
            put(to, random.below(KEYS), object);
            if (reached().contains(from)) {
                remove(from, key);
            }
        }
    }

    private Outcome call(Command.Builder command) {
        Outcome outcome = script.call(session, command);
        unless(outcome.getRefused().getCode() != RefusalCode.INTERNAL, Invariant.NO_FAULT, "%s met a fault", command);
        noteEnd();
        return outcome;
    }

    private void begin() {
        collecting = true;
        dicts.keySet().removeIf(object -> script.view().get(Tables.OBJECTS, Tables.OBJECTS.key(object)) == null);
        unreached.addAll(dicts.keySet());
        unreached.removeAll(reached());
        script.collect(random.between(1, 3));
    }

    private void finish() {
        for (int steps = 0; collecting; steps++) {
            unless(steps < 10_000, Invariant.GARBAGE, "a collection does not end");
            script.tick(0);
            noteEnd();
        }
        check();
    }

    private void noteEnd() {
        if (script.applied().collected() != null) {
            unless(collecting && !script.applied().collected().failed(), Invariant.GARBAGE, "a collection failed");
            collecting = false;
            for (long object : unreached) {
                unless(
                        script.view().get(Tables.OBJECTS, Tables.OBJECTS.key(object)) == null,
                        Invariant.GARBAGE,
                        "%s is left",
                        object);
            }
            unreached.clear();
        }
    }

    /** Checks that all reachable dicts are unchanged. */
    private void check() {
        for (long object : reached()) {
            DictRow row = script.view().get(DictTables.DICTS, DictTables.DICTS.key(object));
            unless(
                    row != null && row.getSize() == dicts.get(object).size(),
                    Invariant.GARBAGE,
                    "dict %s is %s, not %s",
                    object,
                    row,
                    dicts.get(object));
        }
    }

    private Set<Long> reached() {
        return closure(roots);
    }

    private Set<Long> closure(Set<Long> from) {
        Set<Long> reached = new TreeSet<>(from);
        Deque<Long> toFollow = new ArrayDeque<>(from);
        while (!toFollow.isEmpty()) {
            for (long reference : dicts.get(toFollow.remove()).values()) {
                if (reached.add(reference)) {
                    toFollow.add(reference);
                }
            }
        }
        return reached;
    }
}
