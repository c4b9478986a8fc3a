// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Allowance;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.server.json.Fields;
import io.holdfast.statemachine.KindContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.values.ValueRules;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Checks a dump against the rules and the state of the cluster, and changes nothing. */
final class CheckPass implements Pass {
    private final RawSession requests;
    private final Load.Existing existing;
    private final ContentRules rules;
    private final InitialContents initial;
    private final QuotaCheck quotas = new QuotaCheck();
    private final Window window = new Window();

    /** The first containers, to detect one that occurs twice. */
    private final Set<String> begun = new HashSet<>();

    /** The first objects, and the first contents, that count for quotas. */
    private final Set<String> created = new HashSet<>();

    private final Set<String> counted = new HashSet<>();

    private final Set<String> obsolete = new LinkedHashSet<>();

    private boolean isShutDown;
    private boolean hasAnonymous;

    /** Objects that the load creates get negative ids, which no object has. */
    private long lastId;

    /** The declared objects that the user may not write. */
    private final Map<Long, Target> readOnly = new HashMap<>();

    CheckPass(RawSession requests, Load.Existing existing, InitialContents initial) {
        this.initial = initial;
        this.requests = requests;
        this.existing = existing;
        this.rules = new ContentRules(requests.maxValueBytes());
    }

    /** Returns the queues that must be deleted, because clearing them would not give the state of the dump. */
    Set<String> obsolete() {
        return obsolete;
    }

    @Override
    public Supplier<Target.Found> open(String label, Parameters parameters, long ttlNanos) {
        rules.check(parameters);
        quotas.exempt(parameters);
        if (Target.isAnonymous(label)) {
            if (!hasAnonymous) {
                hasAnonymous = true;
                checkAnonymousCreation();
            }
            return () -> new Target.Found(--lastId, true, Target.UNCHECKED);
        }
        if (label.isEmpty() || label.getBytes(StandardCharsets.UTF_8).length > Limits.NAME_BYTES) {
            throw Fields.wrong(label, "a name of 1 to " + Limits.NAME_BYTES + " bytes");
        }
        Query.Builder query = Query.newBuilder();
        query.getNamesBuilder().setPrefix(label).setLimit(1).setAllowance(true);
        Supplier<Answer> answer = requests.begin(query);
        return () -> {
            NamesAnswer names = answer.get().getNames();
            boolean isNew = names.getObjectsCount() == 0
                    || !names.getObjects(0).getName().equals(label);
            Allowance allowance = names.hasAllowance() ? names.getAllowance() : Target.UNCHECKED;
            return new Target.Found(isNew ? --lastId : names.getObjects(0).getObject(), isNew, allowance);
        };
    }

    @Override
    public void declare(Target object, long ttlNanos) {
        checkOpen(object, ttlNanos);
        if (!object.allowance().getWrite()) {
            readOnly.put(object.id(), object);
        }
    }

    private void checkOpen(Target object, long ttlNanos) {
        if (object.isNew()) {
            checkCreation(object);
            if (!created.contains(object.label) && created.size() < Dump.REFERRED) {
                quotas.create(object, ttlNanos);
                created.add(object.label);
            }
        } else if (KindContents.partnerId(object.parameters) == 0) {
            checkParameters(object);
        }
    }

    private void checkCreation(Target object) {
        if (!object.allowance().getCreate()) {
            throw object.lacks("create");
        }
        Target partner = readOnly.get(KindContents.partnerId(object.parameters));
        if (partner != null) {
            throw partner.lacks("write");
        }
    }

    /** The cluster checks the right first, and then refuses parameters without a kind. */
    private void checkAnonymousCreation() {
        try {
            var _ = requests.send(Command.newBuilder()
                            .setCreate(CreateObject.getDefaultInstance())
                            .build())
                    .get();
        } catch (IllegalArgumentException | UnsupportedOperationException expected) {
            // Only a missing right is a problem.
        }
    }

    /** Opens an existing object, because only the cluster can decide which parameters are equivalent. */
    private void checkParameters(Target object) {
        Command.Builder command = Command.newBuilder();
        command.getOpenBuilder().setName(object.label).setParameters(object.parameters);
        Supplier<Reply> reply = requests.send(command.build());
        window.add(object.line, object.line, 0, () -> {
            var _ = reply.get();
        });
    }

    @Override
    public Optional<ContentAdapter> begin(Target container, long ttlNanos, long line) {
        initial.finish();
        boolean isRepeated = begun.contains(container.label);
        boolean isDeclared = container.line != line;
        existing.check(container.label, container.isNew() && !isRepeated);
        if (!isDeclared && begun.size() < Dump.REFERRED) {
            begun.add(container.label);
        }
        if (counted.size() < Dump.REFERRED ? !counted.add(container.label) : existing != Load.Existing.REFUSE) {
            quotas.skip(container);
        }
        isShutDown = false;
        Optional<ContentAdapter> contents = container.contents(requests);
        if (!container.isNew()
                && contents.isPresent()
                && contents.get().options().contains("shutdown")) {
            checkShutdown(container);
        } else if (!isDeclared) {
            checkOpen(container, ttlNanos);
        }
        if (existing == Load.Existing.REPLACE
                && !container.isNew()
                && !container.allowance().getWrite()) {
            throw container.lacks("write");
        }
        contents.ifPresent(it -> quotas.begin(container, it, ttlNanos, existing == Load.Existing.MERGE));
        return contents;
    }

    /** Checks an existing container that can shut down. Only a deletion undoes that, or changes its partner. */
    private void checkShutdown(Target container) {
        Inspection found = requests.inspect(container.label).get();
        long partner = KindContents.partnerId(found.getParameters());
        if (existing == Load.Existing.REPLACE
                && found.getParameters().getKindCase() == container.parameters.getKindCase()
                && (isShutDown(found)
                        || partner != KindContents.partnerId(container.parameters)
                        || (partner != 0 && isShutDown(requests.inspect(partner).get())))) {
            if (!container.allowance().getManage()) {
                throw container.lacks("manage");
            }
            checkCreation(container);
            obsolete.add(container.label);
            if (obsolete.size() > Dump.REFERRED) {
                throw new IllegalArgumentException("more than " + Dump.REFERRED + " queues must be deleted first");
            }
            return;
        }
        checkParameters(container);
        isShutDown = isShutDown(found);
    }

    private boolean isShutDown(Inspection object) {
        return Dump.contents(object, requests::ask)
                .filter(ContentAdapter::isShutDown)
                .isPresent();
    }

    @Override
    public void add(Target container, ContentAdapter contents, Entry entry, long line) {
        rules.check(contents, entry);
        checkRights(container, contents, entry);
        quotas.add(container, contents, entry, line);
        if (entry.isShutdown()) {
            isShutDown = true;
        } else if (isShutDown) {
            throw new IllegalArgumentException("the queue is shut down");
        }
    }

    private void checkRights(Target container, ContentAdapter contents, Entry entry) {
        for (ObjectId id : ValueRules.references(entry.value())) {
            Target referred = readOnly.get(id.value());
            if (referred != null && !referred.allowance().getRead()) {
                throw referred.lacks("read");
            }
        }
        if (!container.allowance().getWrite()) {
            if (!container.isNew()) {
                throw container.lacks("write");
            }
            initial.add(container, contents, entry);
        }
    }

    @Override
    public void end() {
        initial.finish();
        quotas.end();
        window.awaitAll();
    }

    @Override
    public void endFile() {
        quotas.check();
    }
}
