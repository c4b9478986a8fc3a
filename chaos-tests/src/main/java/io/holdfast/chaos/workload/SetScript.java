// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.set.SharedSet;
import io.holdfast.protocol.v1.SetAnswer;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Compares a set with a {@link LinkedHashSet}, and uses its version and its pages. */
final class SetScript implements Script {
    @Override
    public void run(Trial trial) throws IOException {
        compare(trial, trial.create(client -> client.newSet(trial.values())));
        SharedSet<Integer> set = trial.create(client -> client.newSet(Integer.class));
        trial.expect("update", true, () -> set.update(List.of(1), List.of(7, 8)));
        try (Wire wire = new Wire(trial)) {
            SetAnswer first = trial.get("first page", () -> page(wire, set, 0));
            long next = first.getElements().getNext();
            trial.expect(
                    "second page",
                    8,
                    () -> page(wire, set, next).getElements().getElements(0).getInteger());
            String pop = Wire.to("set", set, "if_version: " + first.getVersion() + " pop {}");
            trial.expect("pop with the current version", () -> wire.command(pop), List.of(7), set::copy);
            trial.expect("pop with an old version", () -> wire.command(pop), List.of(7), set::copy);
        }
    }

    private static void compare(Trial trial, SharedSet<Long> set) {
        Comparison<SharedSet<Long>, Set<Long>> both =
                new Comparison<>(trial, set, new LinkedHashSet<>(), SharedSet::copy);
        write(both, "addAll", (s, x, y) -> s.addAll(List.of((long) x, 1L, 3L, 5L)));
        write(both, "add", (s, x, y) -> s.add((long) x));
        write(both, "remove", (s, x, y) -> s.remove((long) x));
        Comparison.Call<Set<Long>> reads = (s, x, y) -> List.of(
                s.contains(y),
                s.containsAll(List.of(y, 5L)),
                s.size(),
                s.isEmpty(),
                s.iterator().next(),
                s.toArray()[1]);
        both.read("contains, size and iterator", reads, reads);
        both.write("pop", (s, x, y) -> s.pop(), (m, x, y) -> pop(m));
        write(both, "removeAll", (s, x, y) -> s.removeAll(List.of(y, 4L)));
        write(both, "retainAll", (s, x, y) -> s.retainAll(List.of(y, 1L, 5L)));
        both.change("clear", (s, x, y) -> s.clear(), (m, x, y) -> m.clear());
        trial.commits(set.step().add(1L), true, set.step().contains(1L));
        trial.expect(
                "inspect",
                List.of(1, 1),
                () -> List.of(set.sizeAsLong(), set.inspect().size()));
        trial.readsStale(1, set.stale()::size);
    }

    private static void write(
            Comparison<SharedSet<Long>, Set<Long>> both, String what, Comparison.Call<Set<Long>> call) {
        both.write(what, call, call);
    }

    private static SetAnswer page(Wire wire, SharedSet<?> set, long after) throws IOException {
        return wire.query(Wire.to("set", set, "page { limit: 1 after: " + after + " }"))
                .getSet();
    }

    private static Long pop(Set<Long> set) {
        Long last = List.copyOf(set).get(set.size() - 1);
        set.remove(last);
        return last;
    }
}
