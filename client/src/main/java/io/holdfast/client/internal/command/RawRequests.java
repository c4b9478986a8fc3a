// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends serialized messages in the session of a client, for {@code holdfast dump} and {@code load}. The client's jar
 * has its own copy of the message classes, so only bytes can pass. Refusals become the usual exceptions.
 */
public record RawRequests(CommandExecutor executor) {
    private static volatile @Nullable Function<Object, CommandExecutor> access;

    /** Receives the accessor of {@code HoldfastClient}. A public method there would become part of the API. */
    public static void grant(Function<Object, CommandExecutor> executorOfClient) {
        access = executorOfClient;
    }

    /** Returns the requests of a {@code HoldfastClient}. */
    public static RawRequests of(Object client) {
        return new RawRequests(Objects.requireNonNull(access).apply(client));
    }

    /** Sends a command that does not wait. The result blocks until it has the reply. */
    public Supplier<byte[]> send(byte[] command) throws IOException {
        PendingRequest pending = executor.session()
                .submit(PendingRequest.command(Command.newBuilder().mergeFrom(command)), false);
        return () -> pending.awaitUninterruptibly().reply().toByteArray();
    }

    /** Sends a query. The result blocks until it has the answer. */
    public Supplier<byte[]> ask(byte[] bytes) throws IOException {
        Query.Builder query = Query.newBuilder().mergeFrom(bytes);
        PendingRequest pending =
                query.getCursor() == 0 ? PendingRequest.query(query) : PendingRequest.cursorQuery(query);
        PendingRequest sent = executor.session().submit(pending, false);
        return () -> sent.awaitUninterruptibly().answer().toByteArray();
    }

    /** Returns the cluster's limit for the size of a value. */
    public int maxValueBytes() {
        return executor.limits().maxValueBytes();
    }
}
