// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.text.Reals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads arguments and writes results as JSON. */
public final class Json {
    /** Bound on the memory of a text that is read. The largest value in a dump has fewer tokens. */
    private static final long MAX_TOKENS = 2_000_000;

    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER) // JDK 17 prints 2e23 as 1.9999999999999998E23
            .build();
    private static final JsonFormat.Printer MESSAGES = JsonFormat.printer()
            .preservingProtoFieldNames()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();

    /** Entries of a JSON object that are read while they are written. */
    public record Entries(Iterable<? extends Map.Entry<?, ?>> entries) {}

    private Json() {}

    /**
     * Returns the maps, lists and single values in a JSON text.
     *
     * @throws IllegalArgumentException if the text is not JSON, has a key twice, or has a number that would change
     */
    public static @Nullable Object read(String text) {
        try (JsonParser tokens = MAPPER.createParser(text)) {
            if (tokens.nextToken() != null) {
                Object value = value(tokens);
                if (tokens.nextToken() == null) {
                    return value;
                }
            }
            return MAPPER.readValue(text, Object.class); // reports that there is no value, or a second one
        } catch (JsonProcessingException e) {
            String line = e.getLocation() == null || text.indexOf('\n') < 0
                    ? ""
                    : " in line " + e.getLocation().getLineNr();
            throw new IllegalArgumentException(
                    excerpt(text) + " is not JSON" + line + ": " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the value that begins with the current token. The parser bounds the depth. */
    private static @Nullable Object value(JsonParser tokens) throws IOException {
        return switch (tokens.currentToken()) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                for (String name = tokens.nextFieldName(); name != null; name = tokens.nextFieldName()) {
                    tokens.nextToken();
                    map.put(name, value(tokens));
                }
                yield map;
            }
            case START_ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                while (tokens.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(tokens));
                }
                yield list;
            }
            case VALUE_NUMBER_FLOAT -> Reals.parse(tokens.getText());
            case VALUE_NUMBER_INT -> tokens.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> tokens.getBooleanValue();
            case VALUE_NULL -> null;
            default -> tokens.getText();
        };
    }

    /** Returns the beginning of a value in quotes, for a message. */
    public static String excerpt(String text) {
        return "'" + text.replaceFirst("(?s)\\A(.{60}).+", "$1...") + "'";
    }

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
        if (data instanceof SharedObject object) { // must be before the collections: shared ones may form a cycle
            write(Map.of("object", object.id()), out);
        } else if (data instanceof Map<?, ?> map) {
            write(new Entries(map.entrySet()), out);
        } else if (data instanceof Collection<?> collection) {
            write(collection.iterator(), out);
        } else if (data instanceof Entries object) {
            FieldNames names = new FieldNames();
            String separator = "";
            out.accept("{");
            for (Map.Entry<?, ?> entry : object.entries()) {
                out.accept(separator + single(names.of(entry.getKey())) + ":");
                write(entry.getValue(), out);
                separator = ",";
            }
            out.accept("}");
        } else if (data instanceof Iterator<?> elements) {
            out.accept("[");
            while (elements.hasNext()) {
                write(elements.next(), out);
                out.accept(elements.hasNext() ? "," : "");
            }
            out.accept("]");
        } else {
            out.accept(single(data));
        }
    }

    private static String single(@Nullable Object data) {
        boolean isPlain = data == null || data instanceof Number || data instanceof Boolean || data instanceof byte[];
        try {
            return Printable.lines(
                    data instanceof Message message
                            ? MESSAGES.print(message)
                            : MAPPER.writeValueAsString(isPlain ? data : String.valueOf(data)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
