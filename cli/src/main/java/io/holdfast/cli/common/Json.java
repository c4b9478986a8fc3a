// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.client.object.SharedObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads arguments and writes results as JSON. */
public final class Json {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER) // JDK 17 prints 2e23 as 1.9999999999999998E23
            .build();
    private static final JsonFormat.Printer MESSAGES = JsonFormat.printer()
            .preservingProtoFieldNames()
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();

    /** Characters that JSON allows in a text, but that end a line, control a terminal, or reverse the text. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\x{7F}-\\x{9F}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]");

    private Json() {}

    /**
     * Returns the maps, lists and single values in a JSON text.
     *
     * @throws IllegalArgumentException if the text is not JSON, has a key twice, or has a number that would change
     */
    public static @Nullable Object read(String text) {
        try (JsonParser tokens = MAPPER.createParser(text)) {
            while (tokens.nextToken() != null) {
                if (tokens.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
                    Reals.parse(tokens.getText());
                }
            }
            return MAPPER.readValue(text, Object.class);
        } catch (JsonProcessingException e) {
            String line =
                    e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw new IllegalArgumentException(
                    excerpt(text) + " is not JSON" + line + ": " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        try {
            return INVISIBLE
                    .matcher(MAPPER.writeValueAsString(plain(data)))
                    .replaceAll(found -> String.format(
                            Locale.ROOT, "\\\\u%04X", (int) found.group().charAt(0)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable Object plain(@Nullable Object data) throws IOException {
        if (data instanceof Message message) {
            return new RawValue(MESSAGES.print(message));
        }
        if (data instanceof SharedObject object) { // must be before the collections: shared ones may form a cycle
            return Map.of("object", object.id());
        }
        if (data instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> entries = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                entries.put(
                        entry.getKey() instanceof String key ? key : write(entry.getKey()), plain(entry.getValue()));
            }
            return entries;
        }
        if (data instanceof Collection<?> collection) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (Object element : collection) {
                elements.add(plain(element));
            }
            return elements;
        }
        return data == null || data instanceof Number || data instanceof Boolean || data instanceof byte[]
                ? data
                : data.toString();
    }
}
