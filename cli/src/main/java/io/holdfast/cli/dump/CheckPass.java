// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Opened;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.server.json.Fields;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Checks a dump against the rules and the state of the cluster, and changes nothing. */
final class CheckPass implements Pass {
    /** Stands for an object that the load creates. No object has its id. */
    private static final Opened NEW =
            Opened.newBuilder().setObject(-1).setCreated(true).build();

    private final RawSession requests;
    private final Load.Existing existing;
    private final ContentRules rules;
    private final Window window = new Window();

    /** The first containers, to detect one that occurs twice. */
    private final Set<String> begun = new HashSet<>();

    private final Set<String> obsolete = new LinkedHashSet<>();

    /** The number of further items that the current queue takes. */
    private long room;

    private boolean isShutDown;

    /** True if the current container exists, and the right to write it is not checked yet. */
    private boolean isUnchecked;

    CheckPass(RawSession requests, Load.Existing existing) {
        this.requests = requests;
        this.existing = existing;
        this.rules = new ContentRules(requests.maxValueBytes());
    }

    /** Returns the queues that must be deleted, because clearing them would not give the state of the dump. */
    Set<String> obsolete() {
        return obsolete;
    }

    @Override
    public Supplier<Opened> open(String label, Parameters parameters, long ttlNanos) {
        rules.check(parameters);
        if (Target.isAnonymous(label)) {
            return () -> NEW;
        }
        if (label.isEmpty() || label.getBytes(StandardCharsets.UTF_8).length > Limits.NAME_BYTES) {
            throw Fields.wrong(label, "a name of 1 to " + Limits.NAME_BYTES + " bytes");
        }
        Supplier<Inspection> inspection = requests.inspect(label);
        return () -> {
            try {
                return Opened.newBuilder()
                        .setObject(inspection.get().getObject())
                        .build();
            } catch (NoSuchObjectException e) {
                return NEW;
            }
        };
    }

    @Override
    public void declare(Target object, long ttlNanos) {
        if (object.isNew()) {
            checkCreation(object);
        } else if (!Load.hasPartner(object.parameters)) {
            checkParameters(object);
        }
    }

    /** The cluster checks the right to create first, and then refuses a TTL of 0. */
    private void checkCreation(Target object) {
        if (!Target.isAnonymous(object.label)) {
            Command.Builder command = Command.newBuilder();
            command.getOpenBuilder()
                    .setName(object.label)
                    .setTtlNanos(0)
                    .getParametersBuilder()
                    .getDictBuilder();
            Supplier<Reply> reply = requests.send(command.build());
            window.add(object.line, object.line, 0, () -> {
                try {
                    Reply unused = reply.get();
                } catch (IllegalArgumentException | UnsupportedOperationException expected) {
                    // Only a missing right is a problem.
                }
            });
        }
    }

    /** Opens an existing object, because only the cluster can decide which parameters are equivalent. */
    private void checkParameters(Target object) {
        Command.Builder command = Command.newBuilder();
        command.getOpenBuilder().setName(object.label).setParameters(object.parameters);
        Supplier<Reply> reply = requests.send(command.build());
        window.add(object.line, object.line, 0, () -> {
            Reply unused = reply.get();
        });
    }

    @Override
    public Optional<ContentAdapter> begin(Target container, long ttlNanos, long line) {
        boolean isDeclared = container.line != line;
        existing.check(container.label, container.isNew() && !begun.contains(container.label));
        if (!isDeclared && begun.size() < Dump.REFERRED) {
            begun.add(container.label);
        }
        room = Long.MAX_VALUE;
        isShutDown = false;
        if (!container.isNew() && container.parameters.hasQueue()) {
            beginExistingQueue(container);
        } else if (!isDeclared) {
            declare(container, ttlNanos);
        }
        isUnchecked = !container.isNew();
        if (existing == Load.Existing.REPLACE) {
            checkWrite(container, line);
        }
        return container.contents(requests);
    }

    /** The cluster checks the rights for both branches of a transaction, but not the kinds in one that does not run. */
    private void checkWrite(Target container, long line) {
        if (!isUnchecked) {
            return;
        }
        isUnchecked = false;
        Command.Builder command = Command.newBuilder();
        command.getTransactionBuilder()
                .addOtherwiseBuilder()
                .getCommandBuilder()
                .getDictBuilder()
                .setObject(container.id())
                .getUpdateBuilder();
        Supplier<Reply> reply = requests.send(command.build());
        window.add(line, line, 0, () -> {
            try {
                Reply unused = reply.get();
            } catch (ObjectDeletedException | UnsupportedOperationException expected) {
                // The name has expired meanwhile, or the cluster has no transactions yet.
            }
        });
    }

    private void beginExistingQueue(Target container) {
        Inspection found = requests.inspect(container.label).get();
        long deadLetter = found.getParameters().getQueue().getDeadLetter();
        if (existing == Load.Existing.REPLACE
                && found.hasQueue()
                && (isShutDown(found)
                        || deadLetter != container.parameters.getQueue().getDeadLetter()
                        || (deadLetter != 0
                                && isShutDown(requests.inspect(deadLetter).get())))) {
            obsolete.add(container.label);
            if (obsolete.size() > Dump.REFERRED) {
                throw new IllegalArgumentException("more than " + Dump.REFERRED + " queues must be deleted first");
            }
            return;
        }
        checkParameters(container);
        isShutDown = isShutDown(found);
        long used = found.getQueue().getSize() + found.getQueue().getDelayed();
        long maxsize = found.getParameters().getQueue().getMaxsize();
        if (existing == Load.Existing.MERGE && used > 0 && maxsize > 0) {
            room = maxsize - used;
        }
    }

    private static boolean isShutDown(Inspection queue) {
        return queue.getQueue().getState() != QueueInspection.State.OPEN;
    }

    @Override
    public void add(Target container, ContentAdapter contents, Entry entry, long line) {
        rules.check(contents, entry);
        checkWrite(container, line);
        if (entry.isShutdown()) {
            isShutDown = true;
        } else if (isShutDown) {
            throw new IllegalArgumentException("the queue is shut down");
        } else if (room-- <= 0) {
            throw Load.queueIsFull();
        }
    }

    @Override
    public void end() {
        window.awaitAll();
    }
}
