// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.internal.command.RawRequests;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import java.io.IOException;
import java.util.function.Supplier;

/** Session that takes messages of the protocol. Codecs would drop the hints of values, and refuse unknown ones. */
final class RawSession {
    private final RawRequests raw;

    RawSession(HoldfastClient client) {
        raw = RawRequests.of(client);
    }

    Answer ask(Query.Builder query) {
        return begin(query).get();
    }

    Supplier<Answer> begin(Query.Builder query) {
        Supplier<byte[]> answer = parsing(() -> raw.ask(query.build().toByteArray()));
        return () -> parsing(() -> Answer.parseFrom(answer.get()));
    }

    Supplier<Inspection> inspect(String name) {
        return inspect(InspectQuery.newBuilder().setName(name));
    }

    Supplier<Inspection> inspect(long id) {
        return inspect(InspectQuery.newBuilder().setObject(id));
    }

    private Supplier<Inspection> inspect(InspectQuery.Builder query) {
        Supplier<Answer> answer = begin(Query.newBuilder().setInspect(query));
        return () -> answer.get().getInspection();
    }

    int maxValueBytes() {
        return raw.maxValueBytes();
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
