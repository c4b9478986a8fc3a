// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A command, and the function that converts its reply. Each call needs a new instance, because the sender completes the
 * command.
 *
 * @param command the command, in which only the operation is set
 * @param reader converts the reply; runs in the thread that receives the result, never on the transport's thread
 * @param recorder records the effect on what the client holds
 */
public record TypedCommand<T extends @Nullable Object>(
        Command.Builder command,
        Function<Reply, T> reader,
        @Nullable Recorder recorder) {
    /** Creates a command whose result the client does not record. */
    public TypedCommand(Command.Builder command, Function<Reply, T> reader) {
        this(command, reader, null);
    }
}
