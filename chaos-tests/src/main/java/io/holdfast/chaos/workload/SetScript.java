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
        SharedSet<Integer> set = trial.create(client -> client.newSet(Integer.class));
        var both = new Comparison<>(trial, set, new LinkedHashSet<Integer>(), SharedSet::copy);
        both.write("addAll", (s, x, y) -> s.addAll(List.of(x, 1, 3, 5)), (m, x, y) -> m.addAll(List.of(x, 1, 3, 5)));
        both.write("add", (s, x, y) -> s.add(x), (m, x, y) -> m.add(x));
        both.write("remove", (s, x, y) -> s.remove(x), (m, x, y) -> m.remove(x));
        both.read("contains", (s, x, y) -> s.contains(x), (m, x, y) -> m.contains(x));
        both.read("size", (s, x, y) -> s.size(), (m, x, y) -> m.size());
        both.write("pop", (s, x, y) -> s.pop(), (m, x, y) -> pop(m));
        both.change("clear", (s, x, y) -> s.clear(), (m, x, y) -> m.clear());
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

    private static SetAnswer page(Wire wire, SharedSet<?> set, long after) throws IOException {
        return wire.query(Wire.to("set", set, "page { limit: 1 after: " + after + " }"))
                .getSet();
    }

    private static Integer pop(Set<Integer> set) {
        Integer last = List.copyOf(set).get(set.size() - 1);
        set.remove(last);
        return last;
    }
}
