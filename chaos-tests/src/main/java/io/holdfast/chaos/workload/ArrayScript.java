// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.array.SharedArray;
import io.holdfast.client.value.Typecode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Compares an array with a list, and writes cells of each type. */
final class ArrayScript implements Script {

    @Override
    public void run(Trial trial) {

        List<Long> model = new ArrayList<>(List.of(3L, 1L, 2L, 3L, 1L, 2L, 3L, 1L, 2L));
        SharedArray<Long> array = trial.create(client -> client.newArray(Typecode.INT64, model));
        var both = new Comparison<>(trial, array, model, SharedArray::read);
        both.write(
                "compareAndSet",
                (a, x, y) -> a.compareAndSet(x, y, 9L),
                (m, x, y) -> m.get(x) == y && m.set(x, 9L) == y);
        both.change("set", SharedArray::set, List::set);
        both.write("getAndSet", SharedArray::getAndSet, List::set);
        both.write("getAndAdd", SharedArray::getAndAdd, (m, x, y) -> m.set(x, m.get(x) + y));
        both.write("addAndGet", SharedArray::addAndGet, (m, x, y) -> m.set(x, m.get(x) + y) + y);
        both.read("get", (a, x, y) -> a.get(x), (m, x, y) -> m.get(x));
        both.read("slice", (a, x, y) -> a.slice(x, x + 3, 2), (m, x, y) -> List.of(m.get(x), m.get(x + 2)));
        both.change("update", (a, x, y) -> a.update(x, old -> old + y), (m, x, y) -> m.set(x, m.get(x) + y));
        both.change("write", (a, x, y) -> a.write(x, List.of(y)), List::set);
        both.change("write a view", (a, x, y) -> a.asLongs().write(x, new long[] {y}), List::set);
        both.read("at", (a, x, y) -> a.at(-x), (m, x, y) -> m.get(m.size() - x));
        both.read("asList", (a, x, y) -> a.asList().indexOf(y), (m, x, y) -> m.indexOf(y));
        trial.expect("iterator", model.get(0), () -> array.iterator().next());
        trial.expect("inspect", model.size(), () -> array.inspect().length());
        trial.commits(array.step().set(0, 7L), 7, array.step().get(0));
        SharedArray<Long> zeros = trial.create(client -> client.newArray(Typecode.INT8, 2));
        trial.expect("read zeros", List.of(0, 0), zeros::read);
        setSlice(trial, Typecode.INT8, -1L, 2L);
        setSlice(trial, Typecode.UINT64, BigInteger.ONE, BigInteger.TWO.pow(63));
        setSlice(trial, Typecode.FLOAT64, 0.5, -1.5);
        setSlice(trial, Typecode.UNICODE, "a", "b");
    }

    private static <T> void setSlice(Trial trial, Typecode<T> type, T old, T next) {
        SharedArray<T> array = trial.create(client -> client.newArray(type, Collections.nCopies(6, old)));
        trial.expect(
                "setSlice",
                () -> array.setSlice(1, 4, 2, List.of(next, next)),
                List.of(old, next, old, next, old, old),
                array::read);
    }
}
