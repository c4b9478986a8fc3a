// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.internal.command.ClientContext;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.Recorder;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.step.Step;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A step of a transaction. A kind makes it from the command of the single call. */
public sealed class RemoteStep<T extends @Nullable Object> implements Step<T> permits RemoteRead {
    private final ClientContext client;
    private final Supplier<StepRun<T>> runs;
    private final @Nullable Grant grant;

    /** Returns whether the client itself uses the result. */
    private final BooleanSupplier isObserved;

    RemoteStep(ClientContext client, Supplier<StepRun<T>> runs, @Nullable Grant grant) {
        this(client, runs, grant, () -> false);
    }

    private RemoteStep(
            ClientContext client, Supplier<StepRun<T>> runs, @Nullable Grant grant, BooleanSupplier isObserved) {
        this.client = client;
        this.runs = runs;
        this.grant = grant;
        this.isObserved = isObserved;
    }

    /** Returns the step of a command that has no recorder. It gets the guards and the session of the executor. */
    public static <T extends @Nullable Object> Step<T> of(CommandExecutor executor, TypedCommand<T> command) {
        return observed(executor, command, () -> false);
    }

    /** Returns a step like {@link #of}. An optimistic transaction requests its result while the condition is true. */
    public static <T extends @Nullable Object> Step<T> observed(
            CommandExecutor executor, TypedCommand<T> command, BooleanSupplier isObserved) {
        Command built = command.command().build();
        Function<Reply, T> reader = command.reader();
        return new RemoteStep<T>(
                executor.client(), () -> run(executor, built.toBuilder(), reader, null), null, isObserved);
    }

    /** Returns the step of a command that acquires something. Each commit gets a new command with a timeout of 0. */
    public static <T extends @Nullable Object> Step<T> acquiring(
            CommandExecutor executor, Supplier<WaitCommand<T>> commands) {
        return new RemoteStep<T>(executor.client(), () -> StepRun.of(executor, commands.get()), null);
    }

    /**
     * Returns the step of a command that releases something. Each commit gets a new command.
     *
     * @param grant null if the recorder of the command does all the bookkeeping
     */
    public static Step<@Nullable Void> releasing(
            ClientContext client, @Nullable Grant grant, Supplier<Release> releases) {
        return new RemoteStep<@Nullable Void>(client, () -> releases.get().run(), grant);
    }

    /** A command that releases something, with the executor for the session that holds it. */
    public record Release(CommandExecutor executor, TypedCommand<@Nullable Void> command) {
        StepRun<@Nullable Void> run() {
            return RemoteStep.<@Nullable Void>run(executor, command.command(), command.reader(), command.recorder());
        }
    }

    private static <T extends @Nullable Object> StepRun<T> run(
            CommandExecutor executor, Command.Builder command, Function<Reply, T> reader, @Nullable Recorder recorder) {
        return new StepRun<>(
                StepRun.message(executor, command),
                executor.boundSession(),
                (result, session) -> reader.apply(result.getReply()),
                recorder,
                null);
    }

    /** Returns the step as one of this client. */
    static <T extends @Nullable Object> RemoteStep<T> require(Step<T> step, ClientContext client) {
        if (Objects.requireNonNull(step, "step") instanceof RemoteStep<T> remote && remote.belongsTo(client)) {
            return remote;
        }
        throw foreign("step");
    }

    static IllegalArgumentException foreign(String part) {
        return new IllegalArgumentException("The " + part + " does not belong to the client of the transaction."
                + " Open all objects of a transaction with one client.");
    }

    @SuppressWarnings("ReferenceEquality") // each client has one
    boolean belongsTo(ClientContext other) {
        return client == other;
    }

    boolean isObserved() {
        return isObserved.getAsBoolean();
    }

    StepRun<T> begin() {
        return runs.get();
    }

    @Nullable
    Grant grant() {
        return grant;
    }

    @Override
    public final Step<@Nullable Void> withoutResult() {
        return new RemoteStep<@Nullable Void>(client, () -> runs.get().withoutResult(), grant);
    }
}
