// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.array.SharedArray;
import io.holdfast.client.value.Typecode;

/** Uses a cell of an array as a register. */
final class ArrayWorkload extends RegisterWorkload<SharedArray<Long>> {

    private static final int CELL = 5;

    @Override
    public String description() {
        return "Reads, writes, increments, and compares and sets a cell of an array.";
    }

    @Override
    SharedArray<Long> open(HoldfastClient client, String name) {
        return client.array(name, Typecode.INT64, 2 * CELL);
    }

    @Override
    long read(SharedArray<Long> array) {
        return array.get(CELL);
    }

    @Override
    void write(SharedArray<Long> array, long next) {
        array.set(CELL, next);
    }

    @Override
    void update(Worker worker, Recorded<SharedArray<Long>> register, long seen, long next) {
        if (worker.oneIn(3)) {
            register.call("add", array -> array.addAndGet(CELL, 1L));
        } else {
            register.call("cas", array -> array.compareAndSet(CELL, seen, next), seen, next);
        }
    }
}
