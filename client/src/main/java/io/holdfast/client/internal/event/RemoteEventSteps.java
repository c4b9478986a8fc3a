// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.event;

import io.holdfast.client.event.EventSteps;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/** Creates the steps of an event. */
record RemoteEventSteps(RemoteEvent event, CommandExecutor executor) implements EventSteps {
    @Override
    public Read<Boolean> isSet() {
        return RemoteRead.ofFlag(executor, event.isSetQuery());
    }

    @Override
    public Step<@Nullable Void> set() {
        return RemoteStep.of(executor, event.setCommand());
    }

    @Override
    public Step<@Nullable Void> clear() {
        return RemoteStep.of(executor, event.clearCommand());
    }
}
