// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.PaddedNumbers.LARGE;

import io.holdfast.client.list.SharedList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Compares a list with an {@link ArrayList}. */
final class ListScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedList<Long> list = trial.create(client -> client.newList(trial.values()));
        Comparison<SharedList<Long>, List<Long>> both =
                new Comparison<>(trial, list, new ArrayList<>(), SharedList::copy);
        write(both, "addAll", (l, x, y) -> l.addAll(List.of(y, 1L, 5L, 2L, 4L, 3L, 1L, y, 2L, 3L)));
        write(both, "set", List::set);
        both.change("insert", List::add, List::add);
        both.write("remove at", (l, x, y) -> l.removeAt(x), (m, x, y) -> m.remove(x));
        write(both, "remove", (l, x, y) -> l.remove(Long.valueOf(y)));
        both.write(
                "set if equal",
                (l, x, y) -> l.compareAndSet(x, y, LARGE),
                (m, x, y) -> m.get(x) == y && m.set(x, LARGE) == y);
        both.write("remove if equal", SharedList::compareAndRemove, (m, x, y) -> m.get(x) == y && m.remove(x) == y);
        both.change("repeat", (l, x, y) -> l.repeat(2), (m, x, y) -> m.addAll(List.copyOf(m)));
        read(both);
        both.change("setSlice", (l, x, y) -> l.setSlice(x, x + 3, 2, List.of(y, 8L)), (m, x, y) -> {
            m.set(x, y);
            m.set(x + 2, 8L);
        });
        both.change("removeSlice", (l, x, y) -> l.removeSlice(x, x + 3, 2), (m, x, y) -> {
            m.remove(x + 2);
            m.remove(x);
        });
        both.change("reverse", (l, x, y) -> l.reverse(), (m, x, y) -> Collections.reverse(m));
        Comparator<Long> byParity = Comparator.comparingLong(element -> element % 2);
        both.change("sort by parity", (l, x, y) -> l.sort(byParity), (m, x, y) -> m.sort(byParity));
        both.write("removeFirst", (l, x, y) -> l.removeFirst(), (m, x, y) -> m.remove(0));
        both.write("removeLast", (l, x, y) -> l.removeLast(), (m, x, y) -> m.remove(m.size() - 1));
        write(both, "removeIf", (l, x, y) -> l.removeIf(element -> element <= y));
        both.change("sort", (l, x, y) -> l.sort(null), (m, x, y) -> m.sort(null));
        write(both, "removeAll", (l, x, y) -> l.removeAll(List.of(y, LARGE)));
        write(both, "retainAll", (l, x, y) -> l.retainAll(List.of(y, 5L, 8L)));
        both.change("replaceAll", (l, x, y) -> l.replaceAll(old -> y), (m, x, y) -> m.replaceAll(old -> y));
        both.change("clear", (l, x, y) -> l.clear(), (m, x, y) -> m.clear());
        trial.commits(list.step().add(LARGE), LARGE, list.step().at(0));
        trial.expect("add", () -> list.add(LARGE), LARGE, () -> list.at(-1));
        trial.expect(
                "inspect",
                List.of(2, 2),
                () -> List.of(list.sizeAsLong(), list.inspect().size()));
        trial.readsStale(2, list.stale()::size);
    }

    private static void write(
            Comparison<SharedList<Long>, List<Long>> both, String what, Comparison.Call<List<Long>> call) {
        both.write(what, call, call);
    }

    private static void read(Comparison<SharedList<Long>, List<Long>> both) {
        Comparison.Call<List<Long>> reads =
                (l, x, y) -> List.<Object>of(l.size(), l.get(x), l.indexOf(y), l.lastIndexOf(y));
        both.read("size, get, indexOf and lastIndexOf", reads, reads);
        Comparison.Call<List<Long>> walks = (l, x, y) -> List.<Object>of(
                l.contains(y),
                l.toArray()[x],
                l.iterator().next(),
                l.listIterator(x).next(),
                l.stream().toList());
        both.read("contains, toArray and iterators", walks, walks);
        both.read("count", (l, x, y) -> l.count(y), (m, x, y) -> Collections.frequency(m, y));
        both.read("slice", (l, x, y) -> l.slice(x, x + 3, 2), (m, x, y) -> List.of(m.get(x), m.get(x + 2)));
        both.read(
                "indexOf in a range",
                (l, x, y) -> l.indexOf(y, x, x + 3),
                (m, x, y) -> IntStream.range(x, x + 3)
                        .filter(i -> m.get(i) == y)
                        .findFirst()
                        .orElse(-1));
    }
}
