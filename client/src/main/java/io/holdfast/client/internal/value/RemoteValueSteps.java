// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.value;

import io.holdfast.client.internal.codec.ScalarCodecs;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.value.ValueSteps;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a value. */
record RemoteValueSteps<T>(RemoteValue<T> cell, CommandExecutor executor) implements ValueSteps<T> {
    @Override
    public Read<T> get() {
        return RemoteRead.ofValue(
                executor,
                cell.getQuery(),
                cell::decode,
                value -> ScalarCodecs.asStored(cell.typecode(), cell.encode(value)));
    }

    @Override
    public Step<@Nullable Void> set(T value) {
        return RemoteStep.of(executor, cell.setCommand(value));
    }

    @Override
    public Step<Boolean> compareAndSet(T expected, T update) {
        return RemoteStep.of(executor, cell.compareAndSetCommand(cell.encode(expected), cell.encode(update)));
    }

    @Override
    public Step<T> getAndSet(T value) {
        return RemoteStep.of(executor, cell.getAndSetCommand(value));
    }

    @Override
    public Step<T> getAndAdd(T delta) {
        return RemoteStep.of(executor, cell.getAndAddCommand(delta));
    }

    @Override
    public Step<T> addAndGet(T delta) {
        return RemoteStep.of(executor, cell.addAndGetCommand(delta));
    }
}
