// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.text.Printable;
import io.holdfast.server.json.ValueWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of commands as JSON. These are Java objects, such as records and decoded values; stored values in
 * their exact form come from {@code ValueWriter}.
 */
public final class Json {
    private static final JsonFactory JSON = new JsonFactory();
    private static final JsonFormat.Printer MESSAGES = JsonFormat.printer()
            .preservingProtoFieldNames()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();

    /** Entries of a JSON object that are read while they are written. */
    public record Entries(Iterable<? extends Map.Entry<?, ?>> entries) {}

    private Json() {}

    /**
     * Returns one line of JSON. Protobuf messages have their standard form, in which numbers of 64 bits are strings. A
     * shared object becomes its id.
     */
    public static String write(@Nullable Object data) {
        StringBuilder line = new StringBuilder();
        write(data, line::append);
        return line.toString();
    }

    /** Writes JSON piece by piece. It keeps only one element of {@link Entries} or of an iterator in memory. */
    static void write(@Nullable Object data, Consumer<String> out) {
        switch (data) {
            // This must be before the collections: shared ones may form a cycle.
            case SharedObject object -> write(Map.of("object", object.id()), out);
            case Map<?, ?> map -> write(new Entries(map.entrySet()), out);
            case Collection<?> collection -> write(collection.iterator(), out);
            case Entries object -> {
                FieldNames names = new FieldNames();
                String separator = "";
                out.accept("{");
                for (Map.Entry<?, ?> entry : object.entries()) {
                    out.accept(separator + single(names.of(entry.getKey())) + ":");
                    write(entry.getValue(), out);
                    separator = ",";
                }
                out.accept("}");
            }
            case Iterator<?> elements -> {
                out.accept("[");
                while (elements.hasNext()) {
                    write(elements.next(), out);
                    out.accept(elements.hasNext() ? "," : "");
                }
                out.accept("]");
            }
            case ValueWriter value -> out.accept(value.text());
            case null, default -> out.accept(single(data));
        }
    }

    private static String single(@Nullable Object data) {
        boolean isPlain = data == null || data instanceof Number || data instanceof Boolean || data instanceof byte[];
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            if (data instanceof Message message) {
                return Printable.lines(MESSAGES.print(message));
            }
            json.writeObject(isPlain ? data : String.valueOf(data));
            json.flush();
            return Printable.lines(text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
