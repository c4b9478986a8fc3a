// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.function.Supplier;

/**
 * Sends serialized messages in the session of a client, for {@code holdfast dump} and {@code load}. The client's jar
 * has its own copy of the message classes, so only bytes can pass. Refusals become the usual exceptions.
 */
public final class RawRequests {
    private final CommandExecutor executor;

    /** Creates requests for a {@code HoldfastClient}. An accessor in that class would become part of the API. */
    public RawRequests(Object client) {
        try {
            Field field = client.getClass().getDeclaredField("executor");
            field.setAccessible(true);
            executor = (CommandExecutor) field.get(client);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(client + " is not a client.", e);
        }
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
