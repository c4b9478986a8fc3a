// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.errors.ObjectMismatchException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ExpireObject;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Opened;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.KindContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and fills the containers of a dump.
 *
 * <p>An object gets its TTL when it is created, because a later change needs the right to manage it. With that right,
 * the TTL is suspended while the load needs the object.
 */
final class WritePass implements Pass {
    /** The least TTL at the creation, so that the object still exists for the following commands. */
    private static final long LEAST_TTL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RawSession requests;
    private final Load.Existing existing;
    private final InitialContents initial;
    private final Window window = new Window();

    /** The TTLs of objects that any later line may refer to. */
    private final Map<Target, Long> ttlsAtEnd = new LinkedHashMap<>();

    private @Nullable ContainerWriter writer;
    private Runnable afterContainer = () -> {};
    private boolean hasWritten;

    WritePass(RawSession requests, Load.Existing existing, InitialContents initial) {
        this.initial = initial;
        this.requests = requests;
        this.existing = existing;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    @Override
    public Supplier<Target.Found> open(String label, Parameters parameters, long ttlNanos) {
        Command.Builder command = Command.newBuilder();
        if (Target.isAnonymous(label)) {
            command.getCreateBuilder().setParameters(parameters);
        } else {
            command.getOpenBuilder().setName(label).setParameters(initial.addTo(label, parameters));
            if (ttlNanos != 0) {
                command.getOpenBuilder().setTtlNanos(Math.max(LEAST_TTL_NANOS, ttlNanos));
            }
        }
        Supplier<Reply> reply = requests.send(command.build());
        hasWritten = true;
        Parameters.KindCase kind = parameters.getKindCase();
        boolean mayDiffer = command.hasOpen() && KindContents.partnerId(parameters) != 0;
        return () -> {
            try {
                Opened opened = awaitCreation(reply, command).getOpened();
                return new Target.Found(opened.getObject(), opened.getCreated(), Target.UNCHECKED);
            } catch (ObjectMismatchException e) { // each load creates an anonymous partner again
                Inspection found = mayDiffer ? requests.inspect(label).get() : null;
                if (found == null || found.getParameters().getKindCase() != kind) {
                    throw e;
                }
                return new Target.Found(found.getObject(), false, Target.UNCHECKED);
            }
        };
    }

    /** Tries again after the earlier lines: anonymous objects use their creator's quota until they are stored. */
    private Reply awaitCreation(Supplier<Reply> reply, Command.Builder command) {
        try {
            return reply.get();
        } catch (ResourceExhaustedException e) {
            if (!e.bound().equals("quota")) {
                throw e;
            }
            if (writer != null) {
                writer.flush();
            }
            window.awaitAll();
            return requests.send(command.build()).get();
        }
    }

    @Override
    public void declare(Target object, long ttlNanos) {
        if (object.isNew() && ttlNanos != 0) {
            setTtl(object, 0);
            ttlsAtEnd.put(object, ttlNanos);
        }
    }

    @Override
    public Optional<ContentAdapter> begin(Target container, long ttlNanos, long line) {
        finishContainer();
        existing.check(container.label, container.isNew());
        container.beginSection();
        boolean replaces = !container.isFresh() && existing == Load.Existing.REPLACE;
        boolean hasTtl = ttlNanos != 0 && (replaces || container.isNew());
        if (hasTtl || (replaces && !container.isNew())) {
            setTtl(container, 0);
        }
        if (hasTtl && container.line != line) {
            ttlsAtEnd.put(container, ttlNanos);
        } else if (hasTtl) {
            afterContainer = () -> setTtl(container, ttlNanos);
        }
        Optional<ContentAdapter> contents = container.contents(requests);
        if (contents.isPresent()) {
            boolean mayExpire = hasTtl && container.isNew();
            ContentAdapter adapter = contents.get();
            int batch = replaces || container.isNew()
                    ? adapter.batch
                    : adapter.beginMerge(() -> requests.inspect(container.label).get());
            writer = new ContainerWriter(requests, window, container, adapter, mayExpire, batch, line);
            if (replaces) {
                writer.clear();
            }
        }
        return contents;
    }

    @Override
    public void add(Target container, ContentAdapter contents, Entry entry, long line) {
        if (!container.isNew() || !initial.has(container.label)) {
            Objects.requireNonNull(writer).add(entry, line);
        }
    }

    private void finishContainer() {
        if (writer != null) {
            writer.flush();
        }
        afterContainer.run();
        afterContainer = () -> {};
    }

    @Override
    public void end() {
        finishContainer();
        ttlsAtEnd.forEach(this::setTtl);
        ttlsAtEnd.clear();
        window.awaitAll();
    }

    /** Sets the TTL, or removes it if it is 0, provided that the user may do so. */
    private void setTtl(Target object, long nanos) {
        ExpireObject.Builder expire = ExpireObject.newBuilder().setName(object.label);
        Supplier<Reply> reply = requests.send(Command.newBuilder()
                .setExpire(nanos == 0 ? expire : expire.setTtlNanos(nanos))
                .build());
        window.add(object.line, object.line, 0, () -> {
            try {
                var _ = reply.get();
            } catch (PermissionDeniedException expected) {
                // The TTL of the creation stays.
            }
        });
    }
}
