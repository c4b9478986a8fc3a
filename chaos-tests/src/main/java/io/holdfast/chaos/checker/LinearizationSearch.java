// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.Operation;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Searches for an order of the operations on one object that obeys real time and a sequential model.
 *
 * <p>This is the just-in-time linearization of G. Lowe, "Testing for linearizability" (2017), breadth first. The search
 * keeps all possible configurations, and orders operations only when one of them ends. An operation with an unknown
 * outcome never ends and need not take effect. So the search drops a configuration that only uses more of these than
 * another one.
 */
final class LinearizationSearch {

    /** Result of a model for an operation whose result is impossible in a state. */
    static final long ILLEGAL = Long.MIN_VALUE;

    /** Maximum number of configurations for the end of one operation. Above it, the verdict is unknown. */
    private static final int MAX_CONFIGURATIONS = 50_000;

    /** Maximum number of operations in a counter-example. */
    private static final int MAX_CONTEXT = 12;

    /** Sequential behaviour of an object whose state is a number, initially 0. */
    interface Model {
        /** Returns the state after an operation, or {@link #ILLEGAL}. An unknown operation has no result. */
        long apply(long state, Operation operation);
    }

    /** State, with the slots of the running operations that already took effect. */
    private record Position(long state, BigInteger applied) {}

    /** Position, with the indexes of the unknown operations that took effect. */
    private record Configuration(Position position, BigInteger used) {}

    private final Model model;
    private final Map<Integer, Operation> running = new TreeMap<>();
    private final List<Operation> unknown = new ArrayList<>();
    private List<Configuration> possible =
            List.of(new Configuration(new Position(0, BigInteger.ZERO), BigInteger.ZERO));

    private LinearizationSearch(Model model) {
        this.model = model;
    }

    /** Checks the operations of one object, which are in the order of their invocations. None of them has failed. */
    static void check(List<Operation> operations, Model model, Findings findings) {
        LinearizationSearch search = new LinearizationSearch(model);
        Deque<Operation> later = new ArrayDeque<>(operations);
        for (Operation ending :
                Select.sorted(operations.stream().filter(Operation::isOk).toList(), Operation::end)) {
            while (!later.isEmpty() && later.getFirst().start() <= ending.end()) {
                search.begin(later.removeFirst());
            }
            if (!search.end(ending)) {
                findings.unknown(ending.key() + " has too many operations with an unknown outcome: "
                        + search.unknown.size() + ".");
                return;
            }
            if (search.possible.isEmpty()) {
                findings.require(
                        false, "No order of the calls explains the result of: " + ending, context(operations, ending));
                return;
            }
            findings.passed(1);
        }
    }

    /**
     * Returns the operations that matter for a failed one: those that overlap it, the last earlier one of each name,
     * and the last one with its result as an argument.
     */
    private static List<Operation> context(List<Operation> operations, Operation failed) {
        List<Operation> overlapping = new ArrayList<>();
        Map<String, Operation> latest = new TreeMap<>();
        for (Operation each : operations) {
            if (each.precedes(failed)) {
                latest.put(each.name(), each);
            } else if (each.isOk() && !failed.precedes(each)) {
                overlapping.add(each);
            }
        }
        Optional<Operation> origin = operations.stream()
                .filter(each -> !failed.precedes(each) && !Collections.disjoint(each.arguments(), failed.result()))
                .reduce((earlier, later) -> later);
        return Stream.of(Stream.of(failed), origin.stream(), latest.values().stream(), overlapping.stream())
                .flatMap(each -> each)
                .limit(MAX_CONTEXT)
                .toList();
    }

    private void begin(Operation operation) {
        if (operation.isUnknown()) {
            unknown.add(operation);
            return;
        }
        int slot = 0;
        while (running.containsKey(slot)) {
            slot++;
        }
        running.put(slot, operation);
    }

    /** Keeps the configurations in which the operation took effect. Returns false if there are too many. */
    private boolean end(Operation operation) {
        int slot = running.entrySet().stream()
                .filter(each -> each.getValue().equals(operation))
                .findFirst()
                .orElseThrow()
                .getKey();
        Queue<Configuration> open =
                new PriorityQueue<>(Comparator.comparingInt(each -> each.used().bitCount()));
        open.addAll(possible);
        possible = new ArrayList<>();
        Map<Position, List<BigInteger>> seen = new HashMap<>();
        for (int count = 0; !open.isEmpty() && count < MAX_CONFIGURATIONS; count++) {
            Configuration next = open.remove();
            Position at = next.position();
            List<BigInteger> rivals = seen.computeIfAbsent(at, position -> new ArrayList<>());
            if (rivals.stream().anyMatch(used -> used.andNot(next.used()).signum() == 0)) {
                continue;
            }
            rivals.add(next.used());
            if (at.applied().testBit(slot)) {
                possible.add(
                        new Configuration(new Position(at.state(), at.applied().clearBit(slot)), next.used()));
            } else {
                applyRunning(next, open);
                applyUnknown(next, open);
            }
        }
        running.remove(slot);
        return open.isEmpty();
    }

    private void applyRunning(Configuration from, Queue<Configuration> open) {
        Position at = from.position();
        running.forEach((slot, operation) -> {
            long state = at.applied().testBit(slot) ? ILLEGAL : model.apply(at.state(), operation);
            if (state != ILLEGAL) {
                open.add(new Configuration(new Position(state, at.applied().setBit(slot)), from.used()));
            }
        });
    }

    private void applyUnknown(Configuration from, Queue<Configuration> open) {
        Position at = from.position();
        Set<List<Object>> tried = new HashSet<>(); // equal calls are interchangeable, so the first unused one suffices
        for (int i = 0; i < unknown.size(); i++) {
            Operation operation = unknown.get(i);
            if (!from.used().testBit(i) && tried.add(List.of(operation.name(), operation.arguments()))) {
                long state = model.apply(at.state(), operation);
                if (state != ILLEGAL && state != at.state()) {
                    open.add(new Configuration(
                            new Position(state, at.applied()), from.used().setBit(i)));
                }
            }
        }
    }

    /**
     * Returns the next state if the operation has the expected result or an unknown one; otherwise {@link #ILLEGAL}.
     */
    static long expect(Operation operation, long result, long next) {
        return operation.isUnknown() || operation.result(0) == result ? next : ILLEGAL;
    }
}
