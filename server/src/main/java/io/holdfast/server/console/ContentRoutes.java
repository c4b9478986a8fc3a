// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import com.google.common.hash.Hashing;
import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.ContentPage;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.admin.NodeOperations;
import io.holdfast.server.json.ValueWriter;
import io.holdfast.statemachine.ContainerEntries;
import io.holdfast.statemachine.OperatorView;
import io.holdfast.statemachine.Redrive;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Page;
import io.holdfast.statemachine.values.ValueRules;
import java.io.IOException;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Routes that read and change the contents of containers. */
record ContentRoutes(NodeOperations operations) {
    /** Maximum characters of a key or value, and bytes of a key that can be changed. Both fit into one form. */
    private static final int SHOWN = 4_096;

    /** Time after which a redrive sends no further command, because it occupies a thread for actions. */
    private static final long REDRIVE_NANOS = TimeUnit.SECONDS.toNanos(3);

    ContentPage contents(ApiCall call) throws IOException {
        return call.read(operations.raft(), state -> {
            ContainerEntries container = new ContainerEntries(state, call.id("id"), Right.RIGHT_READ);
            Page found;
            if (call.flag("delayed")) {
                found = container.delayed(call.text("after"));
            } else if (call.text("key").isEmpty()) {
                found = container.page(call.text("after"), OperatorView.PAGE);
            } else {
                found = new Page(container.find(call.value("key")).stream().toList(), "");
            }
            ContentPage.Builder page = ContentPage.newBuilder().setNext(found.next());
            found.entries().forEach(entry -> page.addEntries(show(entry, container.hasKeys())));
            return page.build();
        });
    }

    static ContentEntry show(Entry entry, boolean hasKey) {
        ValueWriter key = ValueWriter.preview(entry.key(), SHOWN);
        ValueWriter value = ValueWriter.preview(entry.value(), SHOWN);
        boolean fits = entry.key().getSerializedSize() <= SHOWN;
        return entry.facts().toBuilder()
                .setKey(hasKey ? key.text() : "")
                .setValue(value.text())
                .setCut(key.isCut() || value.isCut())
                .setEditable(entry.facts().getEditable() && fits && value.isExact())
                .setRemovable(entry.facts().getRemovable() && fits)
                .setAt(
                        fits
                                ? Base64.getUrlEncoder()
                                        .withoutPadding()
                                        .encodeToString(entry.key().toByteArray())
                                : "")
                .setSeen(digest(entry.value()))
                .setReference(entry.value().getReference().getObject())
                .build();
    }

    private static String digest(Value value) {
        byte[] content = value.toBuilder().clearFingerprint().build().toByteArray(); // not all queries return it
        return Hashing.sha256().hashBytes(content).toString();
    }

    Reply set(ApiCall call) throws IOException {
        if (call.text("at").isEmpty()) {
            return change(
                    call,
                    () -> new ApiException(412, "The key exists already."),
                    container -> container.add(call.value("key"), call.value(container.hasKeys() ? "value" : "key")));
        }
        return change(
                call,
                ContentRoutes::changed,
                container -> container.replace(seen(call, container), call.value("value")));
    }

    Reply remove(ApiCall call) throws IOException {
        return change(call, ContentRoutes::changed, container -> container.remove(seen(call, container)));
    }

    Reply purge(ApiCall call) throws IOException {
        return run(call, call.read(operations.leader(), state -> state.purge(call.id("id"))));
    }

    Reply redrive(ApiCall call) throws IOException {
        Redrive redrive = call.read(operations.leader(), state -> new Redrive(state, call.id("id")));
        long start = System.nanoTime();
        Reply total;
        do {
            total = redrive.add(run(call, redrive.next()));
        } while (!redrive.isFinished() && System.nanoTime() - start < REDRIVE_NANOS);
        return total;
    }

    /** Returns the entry that the request names, if it still has the value that the user has seen. */
    private static Entry seen(ApiCall call, ContainerEntries container) {
        Value key;
        try {
            key = Value.parseFrom(Base64.getUrlDecoder().decode(call.text("at")));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            key = Value.getDefaultInstance();
        }
        if (ValueRules.problem(key) != null || call.text("seen").isEmpty()) {
            throw new ApiException(400, "The parameters 'at' and 'seen' must be those of an entry in 'contents'.");
        }
        return container
                .find(key)
                .filter(entry -> digest(entry.value()).equals(call.text("seen")))
                .orElseThrow(ContentRoutes::changed);
    }

    private static ApiException changed() {
        return new ApiException(412, "The entry was changed or removed meanwhile. Read it again.");
    }

    private Reply change(ApiCall call, Supplier<ApiException> conflict, Function<ContainerEntries, Command> change)
            throws IOException {
        Command command = call.read(
                operations.leader(),
                state -> change.apply(new ContainerEntries(state, call.id("id"), Right.RIGHT_WRITE)));
        Reply reply = run(call, command);
        if (!reply.getTransaction().getSucceeded() && !reply.getDecided()) {
            throw conflict.get();
        }
        return Reply.newBuilder().setRevision(reply.getRevision()).build();
    }

    Reply run(ApiCall call, Command command) throws IOException {
        Outcome outcome = operations
                .run(call.request().credentials(), command)
                .orElseThrow(
                        () -> new ApiException(
                                ApiException.OUTCOME_UNKNOWN,
                                "The change was not confirmed, but may still take effect. Check the object before you try again."));
        if (outcome.hasRefused()) {
            throw ApiException.ofInput(outcome.getRefused());
        }
        return outcome.getDone();
    }
}
