// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sessions that pass anonymous containers to each other, while a garbage collection runs. An object must keep its
 * content while a handle reaches it, through elements or attachments. No row may be left when all sessions have ended.
 */
public final class HandleWorld {
    private final SeededRandom random;
    private final Script script = new Script();
    private final Map<Long, Box> boxes = new TreeMap<>();

    /** Objects of each session, as often as it has got them. */
    private final Map<String, List<Long>> handles = new TreeMap<>();

    private int sessions;

    /** Kinds, with the words that create one, store an element, and take it out. */
    private enum Sort {
        DICT("dict", "dict.put %d 1 %s", "dict.remove %d 1"),
        LIST("list", "list.extend %d %s", "list.pop %d"),
        QUEUE("queue", "queue.put %d %s", "queue.get %d"),
        VALUE("value O null", "value.set %d %s", "value.getSet %d null");

        final String create;
        final String store;
        final String take;

        Sort(String create, String store, String take) {
            this.create = create;
            this.store = store;
            this.take = take;
        }
    }

    /** Container with at most one element, and the sessions that wait for one. */
    private record Box(Sort sort, List<Long> attached, List<Long> held, List<String> takers) {}

    public HandleWorld(long seed) {
        random = new SeededRandom(seed);
    }

    /** Returns the name of the invariant that is violated within that number of steps; an empty string if none is. */
    public static String violated(long seed, int steps) {
        try {
            new HandleWorld(seed).run(steps);
            return "";
        } catch (Violation violation) {
            return violation.invariant().name();
        }
    }

    /** Runs that number of steps. Throws a {@link Violation} if an invariant is violated. */
    public void run(int steps) {
        for (int step = 0; step < steps; step++) {
            if (handles.size() < 3) {
                handles.put("s" + sessions++, new ArrayList<>());
            }
            act(random.pick(List.copyOf(handles.keySet())), List.copyOf(reached()));
            reached().forEach(object -> unless(exists(object), Invariant.GARBAGE, "%s is deleted", object));
            boxes.keySet().removeIf(object -> !exists(object));
        }
        UsageRecount.check(script.view());
        List.copyOf(handles.keySet()).forEach(this::close);
        script.finish();
        script.collect(100);
        script.finish();
        for (Table<?> table : List.of(Tables.OBJECTS, Tables.HANDLES, Tables.SINGLE_VALUES, Tables.CHARGES)) {
            unless(script.view().scan(table, table.key(), 1).isEmpty(), Invariant.NOTHING_LEFT, "rows in %s", table);
        }
    }

    private void act(String session, List<Long> reached) {
        List<Long> own = handles.get(session);
        switch (reached.isEmpty() ? 0 : random.below(20)) {
            case 0, 1, 2 ->
                create(session, reached.isEmpty() || random.oneIn(2) ? List.of() : List.of(random.pick(reached)));
            case 3, 4, 5, 6 -> store(session, random.pick(reached), random.pick(reached));
            case 7, 8, 9 -> take(session, random.pick(reached));
            case 10, 11 -> retain(session, random.pick(List.copyOf(boxes.keySet())));
            case 12 -> script.collect(random.between(1, 8));
            case 13 -> close(session);
            default -> {
                Long object = random.pick(own.isEmpty() ? reached : own);
                expect(session, "drop " + object, String.valueOf(own.remove(object)));
            }
        }
    }

    private void create(String session, List<Long> attached) {
        Sort sort = random.pick(List.of(Sort.values()));
        String attachment = attached.isEmpty() ? "" : " attach " + referringTo(attached.get(0));
        expect(session, "create X " + sort.create + attachment, "created");
        long object = script.object("X").value();
        boxes.put(object, new Box(sort, attached, new ArrayList<>(), new ArrayList<>()));
        handles.get(session).add(object);
    }

    private String referringTo(long object) {
        return random.pick(List.of("@#", "(@#^4)", "pickle!x&#")).replace("#", Long.toString(object));
    }

    private void store(String session, long in, long object) {
        Box box = boxes.get(in);
        if (box.held.isEmpty()) {
            expect(session, box.sort.store.formatted(in, referringTo(object)), "(ok|done)");
            (box.takers.isEmpty() ? box.held : handles.get(box.takers.remove(0))).add(object);
        }
    }

    private void take(String session, long from) {
        Box box = boxes.get(from);
        String take = box.sort.take.formatted(from);
        if (!box.held.isEmpty()) {
            String form =
                    box.sort == Sort.QUEUE ? "keeping " : random.pick(List.of("", "keeping ", "keeping tx then "));
            expect(session, form + take, ".*[@!].*");
            Long object = box.held.remove(0);
            if (!form.isEmpty()) {
                handles.get(session).add(object);
            }
        } else if (box.sort == Sort.QUEUE) {
            script.answer(session + " keeping " + take);
            box.takers.add(session);
        }
    }

    /** A client may remember an unreachable object. It gets the object whole, or not at all. */
    private void retain(String session, long object) {
        String right = reached().contains(object) ? "true" : "(true|OBJECT_DELETED)";
        if (expect(session, "retain " + object, right).contains("true")) {
            handles.get(session).add(object);
        }
    }

    private void close(String session) {
        script.close(script.session(session));
        handles.remove(session);
        boxes.values().forEach(box -> box.takers.removeIf(session::equals));
    }

    /** Expects an outcome that matches a pattern, and returns all outcomes of the entry. */
    private String expect(String session, String command, String pattern) {
        String outcomes = script.answer(session + " " + command);
        unless(
                outcomes.matches("(.*, )?" + session + " " + pattern + "(, .*)?"),
                Invariant.SEMANTICS,
                "%s %s: %s",
                session,
                command,
                outcomes);
        return outcomes;
    }

    private boolean exists(long object) {
        return script.view().get(Tables.OBJECTS, Tables.OBJECTS.key(object)) != null;
    }

    private Set<Long> reached() {
        Set<Long> reached = new TreeSet<>();
        handles.values().forEach(own -> own.forEach(object -> reach(object, reached)));
        return reached;
    }

    private void reach(long object, Set<Long> reached) {
        Box box = boxes.get(object);
        if (reached.add(object) && box != null) {
            box.attached.forEach(each -> reach(each, reached));
            box.held.forEach(each -> reach(each, reached));
        }
    }
}
