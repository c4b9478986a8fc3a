// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * World of transactions whose users have random rights, which {@code World} does not have. A transaction must be denied
 * if and only if its user lacks a right for a condition, for a step of either branch, or for a release that runs.
 */
public final class TransactionRightsWorld {
    private static final List<String> DICTS = List.of("d/0", "d/1", "d/2");
    private static final int MOST_STEPS = 60;

    private final SeededRandom random;
    private final Script script = new Script();
    private final Administrator root = new Administrator(script);
    private final Set<String> granted = new TreeSet<>();

    /** Rights that the transaction needs. */
    private final Set<String> needed = new TreeSet<>();

    private TransactionRightsWorld(long seed) {
        random = new SeededRandom(seed);
        root.add("o", "read,write,create *");
        root.enable();
        DICTS.forEach(name -> script.play("o open " + name + " dict | o created"));
        script.play("o open s semaphore 0 | o created");
    }

    /** Returns the name of the invariant that is violated; an empty string if none is. */
    public static String violated(long seed, int steps) {
        try {
            run(seed, steps);
            return "";
        } catch (Violation violation) {
            return violation.invariant().name();
        }
    }

    /** Returns how many transactions were denied. */
    static int run(long seed, int steps) {
        TransactionRightsWorld world = new TransactionRightsWorld(seed);
        int denied = 0;
        for (int step = 0; step < Math.min(steps, MOST_STEPS); step++) {
            if (step % 10 == 0) {
                world.addUser("u" + step / 10);
            }
            denied += world.isDenied("u" + step / 10) ? 1 : 0;
        }
        return denied;
    }

    private void addUser(String user) {
        granted.clear();
        granted.add("read nothing"); // a role needs a grant
        for (String name : Stream.concat(DICTS.stream(), Stream.of("s")).toList()) {
            Stream.of("read ", "write ").filter(right -> !random.oneIn(4)).forEach(right -> granted.add(right + name));
        }
        root.add(user, granted.toArray(String[]::new));
    }

    private boolean isDenied(String user) {
        needed.clear();
        boolean isTrue = random.oneIn(2);
        String line = user + " tx when dict.size " + dict("read") + (isTrue ? " >= 0" : " < 0") + " ; then "
                + step(isTrue) + " ; else " + step(!isTrue);
        String before = contents();
        String outcome = script.answer(line);
        boolean isDenied = outcome.contains("PERMISSION_DENIED");
        unless(isDenied != granted.containsAll(needed), Invariant.RIGHTS, "%s with %s: %s", line, granted, outcome);
        unless(!isDenied || contents().equals(before), Invariant.ATOMIC, "%s is denied, and has an effect", line);
        return isDenied;
    }

    private String step(boolean runs) {
        return switch (random.below(3)) {
            case 0 -> "dict.get " + dict("read") + " 1";
            case 1 -> "dict.put " + dict("write") + " " + random.below(100) + " 1";
            default -> {
                if (runs) { // the user holds no permit, so it gives nothing back
                    needed.add("write s");
                }
                yield "semaphore.release s 1";
            }
        };
    }

    private String dict(String right) {
        String name = random.pick(DICTS);
        needed.add(right + " " + name);
        return name;
    }

    private String contents() {
        return Stream.concat(DICTS.stream(), Stream.of("s"))
                .map(name -> script.inspect(script.object(name)).toString())
                .collect(Collectors.joining());
    }
}
