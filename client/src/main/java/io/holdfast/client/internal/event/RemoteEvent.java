// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.event;

import io.holdfast.client.event.EventInfo;
import io.holdfast.client.event.EventSteps;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteSignal;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.EventClear;
import io.holdfast.protocol.v1.EventCommand;
import io.holdfast.protocol.v1.EventIsSet;
import io.holdfast.protocol.v1.EventParameters;
import io.holdfast.protocol.v1.EventQuery;
import io.holdfast.protocol.v1.EventSet;
import io.holdfast.protocol.v1.EventWait;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An event of the cluster. */
public final class RemoteEvent extends RemoteSignal<EventInfo> implements SharedEvent {
    RemoteEvent(ObjectRef object, CommandExecutor executor) {
        super(object, executor, EventKind.KIND);
    }

    /** Opens or creates an event. */
    public static SharedEvent open(ObjectOpener opener) {
        Parameters.Builder parameters = Parameters.newBuilder().setEvent(EventParameters.getDefaultInstance());
        return new RemoteEvent(opener.open(parameters), opener.executor());
    }

    @Override
    public void set() {
        executor.execute(setCommand());
    }

    @Override
    public CompletableFuture<@Nullable Void> setAsync() {
        return executor.executeAsync(setCommand());
    }

    @Override
    public void clear() {
        executor.execute(clearCommand());
    }

    @Override
    public CompletableFuture<@Nullable Void> clearAsync() {
        return executor.executeAsync(clearCommand());
    }

    @Override
    public boolean isSet() {
        return executor.query(isSetQuery());
    }

    @Override
    public CompletableFuture<Boolean> isSetAsync() {
        return executor.queryAsync(isSetQuery());
    }

    @Override
    public StaleAnswer<Boolean> isSetStale() {
        return executor.queryStale(isSetQuery());
    }

    @Override
    public SharedEvent guardedBy(LockHandle held) {
        return new RemoteEvent(object, executor.guardedBy(held));
    }

    @Override
    public SharedEvent guardedBy(Guard guard) {
        return new RemoteEvent(object, executor.guarded(guard));
    }

    TypedCommand<@Nullable Void> setCommand() {
        return new TypedCommand<>(
                command(EventCommand.newBuilder().setSet(EventSet.getDefaultInstance())), reply -> null);
    }

    TypedCommand<@Nullable Void> clearCommand() {
        return new TypedCommand<>(
                command(EventCommand.newBuilder().setClear(EventClear.getDefaultInstance())), reply -> null);
    }

    TypedQuery<Boolean> isSetQuery() {
        return new TypedQuery<>(
                Query.newBuilder()
                        .setEvent(EventQuery.newBuilder().setObject(id()).setIsSet(EventIsSet.getDefaultInstance())),
                answer -> answer.getEvent().getSet());
    }

    @Override
    protected WaitCommand<Boolean> waitCommand(long timeoutNanos) {
        EventWait.Builder wait = EventWait.newBuilder().setOwnerTag(Owner.currentTag());
        return WaitCommand.of(
                WaitPolicy.SIGNAL,
                timeoutNanos,
                wait::setTimeoutNanos,
                () -> command(EventCommand.newBuilder().setWait(wait)));
    }

    private Command.Builder command(EventCommand.Builder event) {
        return Command.newBuilder().setEvent(event.setObject(id()));
    }

    @Override
    public String toString() {
        return "SharedEvent[" + object + "]";
    }

    @Override
    public EventSteps step() {
        return new RemoteEventSteps(this, executor);
    }
}
