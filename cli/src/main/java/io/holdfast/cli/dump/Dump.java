// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.OpenCursor;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.json.ValueWriter;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.statemachine.KindContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Source;
import io.holdfast.statemachine.contents.Partner;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Writes the containers below a prefix as of one instant. It remembers only the objects that others refer to. */
public final class Dump {
    static final int FORMAT = 1;

    /** Maximum number of objects that others refer to. A load needs a handle for each one without a name. */
    static final int REFERRED = Limits.HANDLES_PER_SESSION;

    /** Maximum length of a chain of objects whose parameters refer to each other. */
    private static final int CHAIN = 100;

    private final RawSession requests;
    private final long cursor;
    private final String prefix;
    private final Consumer<Object> out;
    private final Consumer<String> warn;
    private final Map<Long, String> declared = new HashMap<>();
    private final Deque<Long> nested = new ArrayDeque<>();
    private final Map<String, Long> others = new TreeMap<>();
    private int chain;

    /** Selects the instant. {@code out} receives the data of each line, and {@code warn} the omissions. */
    public Dump(HoldfastClient client, String prefix, Consumer<Object> out, Consumer<String> warn) {
        this.requests = new RawSession(client);
        this.cursor = requests.ask(Query.newBuilder().setOpenCursor(OpenCursor.getDefaultInstance()))
                .getCursor()
                .getCursor();
        this.prefix = prefix;
        this.out = out;
        this.warn = warn;
    }

    /** Writes all lines, and returns the number of containers. */
    public long write() {
        out.accept(Map.of("holdfast_dump", FORMAT));
        long containers = 0;
        NamesQuery.Builder page = NamesQuery.newBuilder().setPrefix(prefix).setLimit(ContentAdapter.PAGE);
        do {
            NamesAnswer names = ask(Query.newBuilder().setNames(page)).getNames();
            for (NamedObject object : names.getObjectsList()) {
                Inspection kind = Inspection.newBuilder()
                        .setKindValue(object.getKindValue())
                        .build();
                if (contents(kind, this::ask).isPresent()) {
                    nested.add(object.getObject());
                } else {
                    leaveOut(object.getKind());
                }
                while (!nested.isEmpty()) {
                    containers += writeContainer(nested.remove(), object.getName()) ? 1 : 0;
                }
            }
            page.setAfter(names.getNext());
        } while (!page.getAfter().isEmpty());
        out.accept(Map.of("end", true));
        if (!others.isEmpty()) {
            warn.accept("left out the state of objects that are no containers: " + others);
        }
        return containers;
    }

    /** Returns false if the user may not read the container. Only its first page shows that, so its line waits. */
    private boolean writeContainer(long id, String name) {
        AtomicBoolean hasBegun = new AtomicBoolean();
        try {
            Inspection container = inspect(id);
            Runnable begin = () -> {
                if (!hasBegun.getAndSet(true)) {
                    out.accept(heading("object", container));
                }
            };
            ContentAdapter contents = contents(container, this::ask).orElseThrow();
            AtomicLong bound = new AtomicLong();
            contents.dump(entry -> {
                begin.run();
                if (entry.facts().getSession() == 0) {
                    out.accept(new ContentLines(contents).write(entry, this::refer));
                } else {
                    bound.incrementAndGet();
                }
            });
            begin.run();
            if (bound.get() > 0) {
                warn.accept("left out the entries of '" + label(container) + "' that end with a session: " + bound);
            }
        } catch (PermissionDeniedException e) {
            if (hasBegun.get()) {
                throw e;
            }
            warn.accept("left out '" + declared.getOrDefault(id, name) + "', which this user may not read");
        }
        return hasBegun.get();
    }

    /** Returns the adapter of an object; empty if dumps omit its kind. */
    static Optional<ContentAdapter> contents(Inspection object, Function<Query.Builder, Answer> ask) {
        return Optional.ofNullable(KindContents.of(new Source(object, ask, null)))
                .filter(it -> it.batch > 0);
    }

    private void leaveOut(Kind kind) {
        others.merge(kind.name().replace("KIND_", "").toLowerCase(Locale.ROOT), 1L, Long::sum);
    }

    /**
     * Returns the label of an object. The first call writes its line, which so precedes each reference.
     *
     * @param standIn selects the kind of the empty object that replaces one that the user may not inspect
     */
    private String declare(long id, Consumer<Parameters.Builder> standIn) {
        String known = declared.get(id);
        if (known != null) {
            return known;
        }
        if (declared.size() + chain >= REFERRED || ++chain > CHAIN) {
            throw new CommandFailedException(
                    "the containers refer to more than " + REFERRED + " objects, or parameters to a chain of more than "
                            + CHAIN + "; use a longer prefix, or 'backup'");
        }
        Inspection object;
        try {
            object = inspect(id);
        } catch (PermissionDeniedException e) {
            Inspection.Builder empty = Inspection.newBuilder().setObject(id);
            standIn.accept(empty.getParametersBuilder());
            object = empty.build();
        }
        out.accept(heading("declare", object));
        chain--;
        declared.put(id, label(object));
        if (object.getKind() == Kind.KIND_UNSPECIFIED) {
            warn.accept("left out object " + id
                    + ", which is referred to, but which this user may not read; an empty object takes its place");
        } else if (object.getName().isEmpty() && contents(object, this::ask).isPresent()) {
            nested.add(id);
        } else if (object.getName().isEmpty()) {
            leaveOut(object.getKind());
        } else if (!object.getName().startsWith(prefix)) {
            warn.accept("left out the state of '" + object.getName()
                    + "', which is referred to, but is not below the prefix");
        }
        return label(object);
    }

    private String refer(long id) {
        return declare(id, Parameters.Builder::getDictBuilder);
    }

    static String label(Inspection object) {
        return object.getName().isEmpty() ? "~" + object.getObject() : object.getName();
    }

    private Object heading(String sort, Inspection object) {
        Map<String, Object> line = new LinkedHashMap<>(Map.of(sort, label(object)));
        Parameters.Builder parameters = object.getParameters().toBuilder();
        Partner partner = KindContents.partner(object.getParameters());
        if (partner != null && partner.id() != 0) {
            line.put(partner.field(), declare(partner.id(), partner.standIn()));
            partner.setter().accept(parameters, 0);
        }
        if (parameters.hasAttachment()) {
            line.put("attachment", ValueWriter.exact(parameters.getAttachment(), this::refer));
        }
        line.put("parameters", parameters.clearAttachment().build());
        if (object.hasTtlNanos()) {
            line.put("ttl", Duration.ofNanos(Math.max(1, object.getTtlNanos())));
        }
        return line;
    }

    private Inspection inspect(long id) {
        return ask(Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id)))
                .getInspection();
    }

    private Answer ask(Query.Builder query) {
        return requests.ask(query.setCursor(cursor));
    }
}
