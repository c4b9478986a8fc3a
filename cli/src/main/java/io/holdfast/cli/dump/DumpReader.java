// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.cli.common.Json;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.server.json.Fields;
import io.holdfast.server.json.ValueReader;
import io.holdfast.statemachine.KindContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.Partner;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a dump for one {@link Pass}. It opens the objects of many lines before it passes on their contents, so that a
 * container costs no round trip of its own.
 */
final class DumpReader {
    /** Maximum length of a line. A byte of a command becomes at most six characters. */
    private static final int LINE_CHARACTERS = 20_000_000;

    private static final int AHEAD_LINES = 4_000;
    private static final int AHEAD_CHARACTERS = 1 << 20;

    private record Postponed(long line, Runnable action) {}

    private final Pass pass;
    private final ValueReader values = new ValueReader(this::id);
    private final Map<String, Target> declared = new HashMap<>();
    private final List<Postponed> postponed = new ArrayList<>();
    private long postponedCharacters;
    private @Nullable Target current;
    private Optional<ContentAdapter> contents = Optional.empty();
    private Object lastJson = Map.of();
    private Parameters lastParameters = Parameters.getDefaultInstance();
    private long line;
    private long containers;
    private boolean needsEnd;

    DumpReader(Pass pass) {
        this.pass = pass;
    }

    /** Reads the stream to its end, and returns the number of containers. Throws {@link LineException}. */
    long read(InputStream in) {
        line = 1;
        try {
            lines(new TextInput.Lines(in, LINE_CHARACTERS));
            return containers;
        } catch (IOException e) {
            throw new LineException(line, e);
        } catch (RuntimeException e) { // refusals have many of the JDK's types
            throw LineException.of(line, line, e);
        }
    }

    private void lines(TextInput.Lines lines) throws IOException {
        boolean isEmpty = true;
        for (Optional<String> text = lines.next(); text.isPresent(); line++, text = lines.next()) {
            if (!text.get().isBlank()) {
                apply(fields(text.get()));
                isEmpty = false;
                postponedCharacters += text.get().length();
            }
            if (postponed.size() >= AHEAD_LINES || postponedCharacters >= AHEAD_CHARACTERS) {
                catchUp();
            }
        }
        end();
        if (needsEnd || isEmpty) {
            throw incomplete();
        }
    }

    private static Fields fields(String text) {
        try {
            return new Fields(ValueReader.parse(text));
        } catch (IllegalArgumentException e) {
            String line = text.strip();
            if (line.startsWith("{") && line.endsWith("}") && !line.contains("\r")) {
                throw e;
            }
            throw new IllegalArgumentException(
                    e.getMessage() + "; each line must be one JSON object, and end with LF or CRLF", e);
        }
    }

    private static IllegalArgumentException incomplete() {
        return new IllegalArgumentException("the dump is incomplete, because its line {\"end\":true} is missing");
    }

    private void apply(Fields fields) {
        Target container = current;
        if (fields.has("holdfast_dump")) {
            if (needsEnd) {
                throw incomplete();
            }
            if (fields.number("holdfast_dump") != Dump.FORMAT) {
                throw new IllegalArgumentException("the format is unknown; use the release that has written the dump");
            }
            needsEnd = true;
            fields.requireAllTaken();
        } else if (fields.has("end")) {
            needsEnd = !fields.flag("end");
            fields.requireAllTaken();
            end();
        } else if (fields.has("declare")) {
            declare(fields);
        } else if (fields.has("object")) {
            beginContainer(fields);
        } else if (container == null) {
            throw new IllegalArgumentException("a line with the field 'object' must precede contents");
        } else {
            postpone(() -> {
                ContentAdapter adapter = contents.orElseThrow(() -> Fields.wrong(container.label, "a container"));
                var entry = new ContentLines(adapter).read(fields, values);
                fields.requireAllTaken();
                pass.add(container, adapter, entry, line);
            });
        }
    }

    private void postpone(Runnable action) {
        postponed.add(new Postponed(line, action));
    }

    private void catchUp() {
        long reached = line;
        for (Postponed each : postponed) {
            line = each.line();
            each.action().run();
        }
        postponed.clear();
        postponedCharacters = 0;
        line = reached;
    }

    private void end() {
        catchUp();
        pass.end();
        current = null;
        declared.keySet().removeIf(Target::isAnonymous); // the next dump has its own labels
    }

    private void declare(Fields fields) {
        long ttl = fields.nanos("ttl");
        Target object = open(fields.text("declare"), ttl, fields);
        if (declared.put(object.label, object) == null) {
            postpone(() -> pass.declare(object, ttl));
        }
        if (declared.size() > Dump.REFERRED) {
            throw new IllegalArgumentException("more than " + Dump.REFERRED + " objects are declared");
        }
    }

    private void beginContainer(Fields fields) {
        String label = fields.text("object");
        if (Target.isAnonymous(label)) {
            var _ = declared(label); // without a reference, the contents would end with this session
        }
        long ttl = fields.nanos("ttl");
        Target container = open(label, ttl, fields);
        postpone(() -> contents = pass.begin(container, ttl, line));
        current = container;
        containers++;
    }

    private long id(String label) {
        Target target = declared(label);
        if (!target.isAnswered()) { // its creation may need the quota that the earlier lines free
            catchUp();
        }
        return target.id();
    }

    private Target declared(String label) {
        Target target = declared.get(label);
        if (target == null || target.line > line) {
            throw Fields.wrong(label, "declared in an earlier line");
        }
        return target;
    }

    private Target open(String label, long ttl, Fields fields) {
        Parameters parameters = parameters(fields);
        fields.requireAllTaken();
        Parameters kept = parameters.toBuilder().clearAttachment().build();
        Target known = declared.get(label);
        if (known != null && !known.parameters.equals(kept)) {
            throw new IllegalArgumentException("'" + label + "' was declared with other parameters");
        }
        return known != null ? known : new Target(label, kept, line, pass.open(label, parameters, ttl));
    }

    /** Parses parameters. That is slow, and neighbouring objects mostly have the same ones. */
    private Parameters parse(@Nullable Object json) {
        if (!lastJson.equals(json)) {
            Parameters.Builder parameters = Parameters.newBuilder();
            try {
                JsonFormat.parser().merge(Json.write(json), parameters);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalArgumentException("the parameters are wrong: " + e.getMessage(), e);
            }
            Target.unopened(parameters.build()).ifPresent(adapter -> adapter.complete(parameters));
            lastJson = Objects.requireNonNull(json);
            lastParameters = parameters.build();
        }
        return lastParameters;
    }

    private Parameters parameters(Fields fields) {
        Parameters given = parse(fields.take("parameters"));
        Parameters.Builder parameters = given.toBuilder();
        Partner partner = KindContents.partner(given);
        if (partner != null && (partner.isRequired() || fields.has(partner.field()))) {
            partner.setter().accept(parameters, id(fields.text(partner.field())));
        }
        if (fields.has("attachment")) {
            parameters.setAttachment(values.read(fields.take("attachment")));
        }
        return parameters.build();
    }
}
