// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.Recorder;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.StepResult;
import io.holdfast.protocol.v1.TransactionStep;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A step within one commit.
 *
 * @param session the session that must send it; null for any
 * @param recorder gets the completion that the step would have as a single command; it is withdrawn if the step has not
 *     taken effect and was not refused itself
 * @param giveBack returns what the step has acquired, if nobody waits for the result
 */
record StepRun<T extends @Nullable Object>(
        TransactionStep message,
        @Nullable Session session,
        BiFunction<StepResult, Session, T> reader,
        @Nullable Recorder recorder,
        @Nullable BiConsumer<Reply, Session> giveBack) {
    static <T extends @Nullable Object> StepRun<T> of(CommandExecutor executor, WaitCommand<T> wait) {
        BiFunction<Reply, Session, T> reader = wait.reader();
        BiConsumer<T, Session> giveBack = wait.giveBack();
        return new StepRun<>(
                message(executor, wait.command()),
                executor.boundSession(),
                (result, session) -> reader.apply(result.getReply(), session),
                wait.recorder(),
                giveBack == null ? null : (reply, session) -> giveBack.accept(reader.apply(reply, session), session));
    }

    static TransactionStep message(CommandExecutor executor, Command.Builder command) {
        return TransactionStep.newBuilder()
                .setCommand(executor.withGuards(command))
                .build();
    }

    /** Returns this run with the result null. The cluster still sends a result that the client must record. */
    StepRun<@Nullable Void> withoutResult() {
        TransactionStep sent =
                recorder == null ? message.toBuilder().setDiscardResult(true).build() : message;
        return new StepRun<@Nullable Void>(sent, session, (result, in) -> null, recorder, giveBack);
    }
}
