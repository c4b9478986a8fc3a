// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;

/** Uses a value as a register. */
final class ValueWorkload extends RegisterWorkload<SharedValue<Long>> {

    @Override
    public String description() {
        return "Reads, writes, increments, and compares and sets a value.";
    }

    @Override
    SharedValue<Long> open(HoldfastClient client, String name) {
        return client.value(name, Typecode.INT64, 0L);
    }

    @Override
    long read(SharedValue<Long> value) {
        return value.get();
    }

    @Override
    void write(SharedValue<Long> value, long next) {
        value.set(next);
    }

    @Override
    void update(Worker worker, Recorded<SharedValue<Long>> register, long seen, long next) {
        if (worker.oneIn(3)) {
            register.call("add", value -> value.addAndGet(1L));
        } else {
            register.call("cas", value -> value.compareAndSet(seen, next), seen, next);
        }
    }
}
