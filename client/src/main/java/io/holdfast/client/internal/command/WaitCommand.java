// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A command that can wait, with all that the client must know to end it. Each call needs a new instance.
 *
 * @param command the command, in which only the operation is set
 * @param timeoutNanos the timeout in the command; 0 if it does not wait, or {@link #UNBOUNDED}
 * @param timedOut the result after a timeout
 * @param reader converts the reply of a success in a session
 * @param giveBack returns a result that nobody waits for; may run on the transport's thread and must not block
 * @param withdrawn runs if the caller gives up before the command is sent, in the thread that gives up
 * @param recorder records the effect on what the client holds
 */
public record WaitCommand<T extends @Nullable Object>(
        Command.Builder command,
        WaitPolicy policy,
        long timeoutNanos,
        T timedOut,
        BiFunction<Reply, Session, T> reader,
        @Nullable BiConsumer<T, Session> giveBack,
        @Nullable Runnable withdrawn,
        @Nullable Recorder recorder) {
    /** Timeout of a command that waits without a time limit. */
    public static final long UNBOUNDED = -1;

    /**
     * Creates a wait whose result is true, or false after a timeout.
     *
     * @param setTimeout sets the timeout in the operation
     * @param command wraps the operation, after its timeout was set
     */
    public static WaitCommand<Boolean> of(
            WaitPolicy policy, long timeoutNanos, LongConsumer setTimeout, Supplier<Command.Builder> command) {
        if (timeoutNanos != UNBOUNDED) {
            setTimeout.accept(timeoutNanos);
        }
        return new WaitCommand<>(
                command.get(), policy, timeoutNanos, false, (reply, session) -> true, null, null, null);
    }

    /** Returns this wait with another result, which cannot be returned. */
    public <R extends @Nullable Object> WaitCommand<R> reading(R none, BiFunction<Reply, Session, R> result) {
        return reading(none, result, null);
    }

    /** Returns this wait with another result. */
    public <R extends @Nullable Object> WaitCommand<R> reading(
            R none, BiFunction<Reply, Session, R> result, @Nullable BiConsumer<R, Session> unwanted) {
        return new WaitCommand<>(command, policy, timeoutNanos, none, result, unwanted, withdrawn, recorder);
    }

    /** Returns this wait with the result null. */
    public WaitCommand<@Nullable Void> withoutResult() {
        return this.<@Nullable Void>reading(null, (reply, session) -> null);
    }

    /** Returns this wait with a task for its withdrawal. */
    public WaitCommand<T> whenWithdrawn(Runnable task) {
        return new WaitCommand<>(command, policy, timeoutNanos, timedOut, reader, giveBack, task, recorder);
    }

    /** Returns this wait with a recorder. */
    public WaitCommand<T> recordedBy(Recorder task) {
        return new WaitCommand<>(command, policy, timeoutNanos, timedOut, reader, giveBack, withdrawn, task);
    }

    /** Returns whether the cluster can park the command. */
    boolean mayPark() {
        return timeoutNanos != 0 || policy == WaitPolicy.TURN;
    }

    /** Returns whether the client cancels the command if the cluster does not report its timeout. */
    boolean hasLocalEnd() {
        return policy == WaitPolicy.GRANT && timeoutNanos > 0;
    }
}
