// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.latch;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.latch.LatchSteps;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a latch. */
record RemoteLatchSteps(RemoteLatch latch, CommandExecutor executor) implements LatchSteps {
    @Override
    public Read<Long> getCount() {
        return RemoteRead.ofCount(executor, latch.countQuery());
    }

    @Override
    public Step<@Nullable Void> countDown() {
        return RemoteStep.of(executor, latch.countDownCommand());
    }

    @Override
    public Step<Boolean> trySetCount(int count) {
        return RemoteStep.of(executor, latch.trySetCountCommand(count));
    }
}
