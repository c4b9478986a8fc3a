// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.array;

import io.holdfast.client.array.ArraySteps;
import io.holdfast.client.internal.codec.ScalarCodecs;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/** Creates the steps of an array. */
record RemoteArraySteps<T>(RemoteArray<T> array, ArrayRequests requests, CommandExecutor executor)
        implements ArraySteps<T> {
    @Override
    public Read<T> get(int index) {
        return RemoteRead.ofValue(
                executor,
                requests.get(array.checked(index), cell -> cell),
                array::decode,
                value -> ScalarCodecs.asStored(array.typecode(), array.encode(value)));
    }

    @Override
    public Step<@Nullable Void> set(int index, T value) {
        return RemoteStep.of(executor, requests.set(array.checked(index), array.encode(value)));
    }

    @Override
    public Step<Boolean> compareAndSet(int index, T expected, T update) {
        return RemoteStep.of(
                executor, requests.compareAndSet(array.checked(index), array.encode(expected), array.encode(update)));
    }

    @Override
    public Step<T> getAndSet(int index, T value) {
        return RemoteStep.of(executor, requests.getAndSet(array.checked(index), array.encode(value), array::decode));
    }

    @Override
    public Step<T> getAndAdd(int index, T delta) {
        return RemoteStep.of(executor, requests.getAndAdd(array.checked(index), array.encode(delta), array::decode));
    }

    @Override
    public Step<T> addAndGet(int index, T delta) {
        return RemoteStep.of(executor, requests.addAndGet(array.checked(index), array.encode(delta), array::decode));
    }
}
