// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.internal.command.RawRequests;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import java.io.IOException;
import java.util.function.Supplier;

/** Session that takes messages of the protocol. Codecs would drop the hints of values, and refuse unknown ones. */
final class RawSession {
    private final RawRequests raw;

    RawSession(HoldfastClient client) {
        raw = new RawRequests(client);
    }

    Answer ask(Query.Builder query) {
        return parsing(() -> Answer.parseFrom(raw.ask(query.build().toByteArray())));
    }

    /** Sends a command. The result blocks until it has the reply. */
    Supplier<Reply> send(Command command) {
        Supplier<byte[]> reply = parsing(() -> raw.send(command.toByteArray()));
        return () -> parsing(() -> Reply.parseFrom(reply.get()));
    }

    private interface Parsing<T> {
        T get() throws IOException;
    }

    private static <T> T parsing(Parsing<T> step) {
        try {
            return step.get();
        } catch (IOException e) {
            throw new IllegalArgumentException("a value has more than " + Limits.VALUE_DEPTH + " levels", e);
        }
    }
}
