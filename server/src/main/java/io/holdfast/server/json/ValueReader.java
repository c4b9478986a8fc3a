// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.google.protobuf.ByteString;
import io.holdfast.protocol.text.Reals;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads values from JSON. A wrong form causes an {@link IllegalArgumentException}.
 *
 * @param ids for the form of {@link ValueWriter#exact}: returns the id of the object with a label
 */
public record ValueReader(@Nullable ToLongFunction<String> ids) {
    /** Reader of plain JSON, in which a key that begins with $ has no special meaning. */
    public static final ValueReader PLAIN = new ValueReader(null);

    /** Bound on the memory of a text that is read. The largest value in a dump has fewer tokens. */
    private static final long MAX_TOKENS = 2_000_000;

    private static final JsonFactory JSON = parsers(MAX_TOKENS, StreamReadConstraints.DEFAULT_MAX_DEPTH);

    /** Returns the factory for texts with at most that many tokens, and that many levels. */
    public static JsonFactory parsers(long tokens, int depth) {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxTokenCount(tokens)
                        .maxNestingDepth(depth)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES) // the factory would keep the keys of users
                .build();
    }

    /**
     * Returns the maps, lists and single values in a JSON text.
     *
     * @throws IllegalArgumentException if the text is not JSON, has a key twice, or has a number that would change
     */
    public static @Nullable Object parse(String text) {
        return parse(text, JSON);
    }

    /** Returns the same within the limits of other {@link #parsers}. */
    public static @Nullable Object parse(String text, JsonFactory parsers) {
        try (JsonParser tokens = parsers.createParser(text)) {
            if (tokens.nextToken() == null) {
                throw Fields.wrong(text, "JSON; write an empty text as \"\"");
            }
            Object value = value(tokens);
            if (tokens.nextToken() != null) {
                throw Fields.wrong(text, "JSON: it has more than one value");
            }
            return value;
        } catch (JsonProcessingException e) {
            // Users cannot follow Jackson's advice about its own settings.
            String cause =
                    e.getOriginalMessage().replaceFirst("(: enable `| \\(start marker| \\(not recognized).*", "");
            String line = e.getLocation() == null || text.indexOf('\n') < 0
                    ? ""
                    : " in line " + e.getLocation().getLineNr();
            throw new IllegalArgumentException(Fields.excerpt(text) + " is not JSON" + line + ": " + cause, e);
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

    /** Returns the value for a result of {@link #parse}, which it uses up. */
    public Value read(@Nullable Object json) {
        Value.Builder value = Value.newBuilder();
        switch (json) {
            case null -> value.setNull(NullValue.NULL_VALUE);
            case Boolean flag -> value.setBoolean(flag);
            case Double real -> value.setReal(real);
            case BigInteger big -> value.setBigInteger(ByteString.copyFrom(big.toByteArray()));
            case Number whole -> value.setInteger(whole.longValue());
            case List<?> elements -> value.setList(list(elements));
            case Map<?, ?> map -> {
                MapValue.Builder entries = value.getMapBuilder();
                for (Object key : map.keySet()) {
                    if (ids != null && key instanceof String tag && tag.startsWith("$")) {
                        return whole(map, fields -> tagged(tag, fields)).build();
                    }
                }
                map.forEach((key, each) ->
                        entries.addEntriesBuilder().setKey(read(key)).setValue(read(each)));
            }
            default -> value.setText(Fields.asText(json));
        }
        return value.build();
    }

    private Value.Builder tagged(String tag, Fields fields) {
        Value.Builder value = Value.newBuilder();
        return switch (tag) {
            case "$value" ->
                read(fields.take(tag)).toBuilder()
                        .setFingerprint(fields.bytes("fingerprint"))
                        .setOriginal(fields.bytes("original"));
            case "$real" -> value.setReal(real(fields.text(tag)));
            case "$integer" -> value.setBigInteger(fields.bytes(tag));
            case "$bytes" -> value.setBinary(fields.bytes(tag));
            case "$tuple", "$set", "$frozen_set" ->
                value.setList(list(fields.list(tag))
                        .setFlavor(ListValue.Flavor.valueOf(tag.substring(1).toUpperCase(Locale.ROOT))));
            case "$map" -> value.setMap(MapValue.newBuilder().addAllEntries(all(fields.list(tag), this::entry)));
            case "$object" -> value.setReference(reference(fields));
            case "$opaque" ->
                value.setOpaque(Opaque.newBuilder()
                        .setPayload(fields.bytes(tag))
                        .setCodec(fields.text("codec"))
                        .setCanonical(fields.has("canonical") && fields.flag("canonical"))
                        .addAllReferences(
                                fields.has("references")
                                        ? all(fields.list("references"), this::reference)
                                        : List.of()));
            default -> throw Fields.wrong(tag, "a type; write a map with such a key as $map");
        };
    }

    private static double real(String text) {
        return text.startsWith("NaN:")
                ? Double.longBitsToDouble(Long.parseUnsignedLong(text.substring(4), 16))
                : Reals.parse(text);
    }

    private ListValue.Builder list(List<?> elements) {
        ListValue.Builder list = ListValue.newBuilder();
        elements.forEach(element -> list.addElements(read(element)));
        return list;
    }

    private MapEntry entry(Fields fields) {
        return MapEntry.newBuilder()
                .setKey(read(fields.take("key")))
                .setValue(read(fields.take("value")))
                .build();
    }

    private Reference reference(Fields fields) {
        return Reference.newBuilder()
                .setObject(Objects.requireNonNull(ids).applyAsLong(fields.text("$object")))
                .setKind(fields.has("kind") ? fields.number("kind") : 0)
                .build();
    }

    private static <T> List<T> all(List<?> json, Function<Fields, T> reader) {
        return json.stream().map(each -> whole(each, reader)).toList();
    }

    private static <T> T whole(@Nullable Object json, Function<Fields, T> reader) {
        Fields fields = new Fields(json);
        T result = reader.apply(fields);
        fields.requireAllTaken();
        return result;
    }
}
