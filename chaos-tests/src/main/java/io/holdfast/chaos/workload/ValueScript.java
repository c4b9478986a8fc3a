// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.concurrent.atomic.AtomicLong;

/** Compares a value with an {@link AtomicLong}. */
final class ValueScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedValue<Long> value = trial.create(client -> client.newValue(Typecode.INT64, 2L));
        var both = new Comparison<>(trial, value, new AtomicLong(2), SharedValue::get);
        both.write("compareAndSet", (v, x, y) -> v.compareAndSet(y, 9L), (m, x, y) -> m.compareAndSet(y, 9L));
        both.write("getAndAdd", (v, x, y) -> v.getAndAdd(y), (m, x, y) -> m.getAndAdd(y));
        both.write("getAndSet", (v, x, y) -> v.getAndSet(y), (m, x, y) -> m.getAndSet(y));
        both.write("addAndGet", (v, x, y) -> v.addAndGet(y), (m, x, y) -> m.addAndGet(y));
        both.change("set", (v, x, y) -> v.set(y), (m, x, y) -> m.set(y));
        trial.commits(value.step().set(7L), 7, value.step().get());
        trial.expect("inspect", 7, () -> value.inspect().value());
        trial.readsStale(7, value::getStale);
        trial.readsStale(7, value.stale()::get);
    }
}
