// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.OpenCursor;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.json.ValueReader;
import io.holdfast.server.json.ValueWriter;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.statemachine.KindContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Shape;
import io.holdfast.statemachine.contents.ContentAdapter.Source;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/** Reads and writes the contents of one object in the exact JSON of a dump. The methods block. */
public final class ExactValues {
    private final RawSession requests;
    private final String name;
    private final ValueReader values = new ValueReader(this::id);

    /** Prepares the access to the object with that name. */
    public ExactValues(HoldfastClient client, String name) {
        this.requests = new RawSession(client);
        this.name = name;
    }

    /** Returns the value of a key, or for null the whole content at one instant. */
    public ValueWriter get(@Nullable String key) {
        Query.Builder open = Query.newBuilder().setOpenCursor(OpenCursor.getDefaultInstance());
        long cursor = key == null ? requests.ask(open).getCursor().getCursor() : 0;
        ContentAdapter contents = contents(cursor, key != null);
        Value value = key == null
                ? whole(contents)
                : contents.find(key(key))
                        .orElseThrow(() -> problem("has no key " + key))
                        .value();
        return ValueWriter.exact(value, this::label);
    }

    private Value whole(ContentAdapter contents) {
        if (contents.shape == Shape.SINGLE) {
            return contents.find(values.read(0))
                    .orElseThrow(() -> problem("has no value"))
                    .value();
        }
        Value.Builder whole = Value.newBuilder();
        if (contents.shape == Shape.MAP) {
            var map = whole.getMapBuilder();
            contents.forEach(
                    entry -> map.addEntriesBuilder().setKey(entry.key()).setValue(entry.value()));
        } else {
            var list = whole.getListBuilder();
            contents.forEach(entry -> list.addElements(entry.value()));
        }
        return whole.build();
    }

    /**
     * Writes the value of a key, or for null that of a Value.
     *
     * @param opens true to open the name first: as a dict for a key, and otherwise as a Value of any type
     */
    public void set(@Nullable String key, String json, boolean opens, boolean isSorted) {
        Entry entry = new Entry(key == null ? values.read(0) : key(key), values.read(ValueReader.parse(json)), 0);
        if (opens) {
            Parameters.Builder parameters = Parameters.newBuilder();
            if (key == null) {
                parameters.getValueBuilder().setTypecode("O").setInitial(entry.value());
            } else {
                parameters.setDict(
                        isSorted ? DictParameters.newBuilder().setSorted(true) : DictParameters.newBuilder());
            }
            open(parameters.build(), entry);
        }
        ContentAdapter contents = contents(0, key != null);
        if (key == null && contents.shape != Shape.SINGLE) {
            throw problem("is not a value; add a KEY to set an element");
        }
        ContentAdapter.requireNo(ValueRules.problem(entry.value()));
        Command put = ContentAdapter.build(command -> contents.put(command, entry.key(), entry.value(), 0))
                .orElseThrow(() -> problem("has a kind whose contents cannot be set"));
        var _ = requests.send(put).get();
    }

    /** Checks the entry first, so that a wrong one creates no object. */
    private void open(Parameters parameters, Entry entry) {
        Target planned = new Target(name, parameters, 0, () -> new Target.Found(0, true, Target.UNCHECKED));
        new ContentRules(requests.maxValueBytes())
                .check(planned.contents(requests).orElseThrow(), entry);
        Command.Builder command = Command.newBuilder();
        command.getOpenBuilder().setName(name).setParameters(parameters);
        var _ = requests.send(command.build()).get();
    }

    private ContentAdapter contents(long cursor, boolean hasKey) {
        Inspection object = requests.inspect(name).get();
        ContentAdapter contents =
                KindContents.of(new Source(object, query -> requests.ask(query.setCursor(cursor)), null));
        if (contents == null || (contents.batch == 0 && contents.shape != Shape.SINGLE)) {
            throw problem("stores no values; omit --exact");
        }
        if (hasKey && (contents.shape == Shape.SINGLE || contents.shape == Shape.SET)) {
            throw problem("has no keys; omit the KEY");
        }
        return contents;
    }

    /** Reads a key as JSON if it looks like JSON, and otherwise as a text. */
    private Value key(String key) {
        boolean isJson = key.matches("(?s)[\"\\[{].*|true|false|null|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");
        return values.read(isJson ? ValueReader.parse(key) : key);
    }

    private long id(String label) {
        return label.matches("~\\d{1,18}")
                ? Long.parseLong(label.substring(1))
                : requests.inspect(label).get().getObject();
    }

    private String label(long id) {
        try {
            return Dump.label(requests.inspect(id).get());
        } catch (PermissionDeniedException | ObjectDeletedException | NoSuchObjectException e) {
            return "~" + id;
        }
    }

    private CommandFailedException problem(String text) {
        return new CommandFailedException("'" + name + "' " + text);
    }
}
