// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.text.Reals;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON of {@link ValueWriter}. A wrong form causes an {@link IllegalArgumentException}.
 *
 * @param ids returns the id of the object with a label
 */
record ValueReader(ToLongFunction<String> ids) {
    Value read(@Nullable Object json) {
        Value.Builder value = Value.newBuilder();
        if (json == null) {
            value.setNull(NullValue.NULL_VALUE);
        } else if (json instanceof Boolean flag) {
            value.setBoolean(flag);
        } else if (json instanceof Double real) {
            value.setReal(real);
        } else if (json instanceof BigInteger big) {
            value.setBigInteger(ByteString.copyFrom(big.toByteArray()));
        } else if (json instanceof Number whole) {
            value.setInteger(whole.longValue());
        } else if (json instanceof List<?> elements) {
            value.setList(list(elements));
        } else if (json instanceof Map<?, ?> map) {
            MapValue.Builder entries = value.getMapBuilder();
            for (Object key : map.keySet()) {
                if (key instanceof String tag && tag.startsWith("$")) {
                    return whole(map, fields -> tagged(tag, fields)).build();
                }
            }
            map.forEach(
                    (key, each) -> entries.addEntriesBuilder().setKey(read(key)).setValue(read(each)));
        } else {
            value.setText(Fields.asText(json));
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

    MapEntry entry(Fields fields) {
        return MapEntry.newBuilder()
                .setKey(read(fields.take("key")))
                .setValue(read(fields.take("value")))
                .build();
    }

    private Reference reference(Fields fields) {
        return Reference.newBuilder()
                .setObject(ids.applyAsLong(fields.text("$object")))
                .setKind(fields.has("kind") ? fields.number("kind") : 0)
                .build();
    }

    /** Returns cells of an array with that typecode. */
    Cells cells(String typecode, List<?> json) {
        Cells.Builder cells = Cells.newBuilder();
        StringBuilder text = new StringBuilder();
        for (Object each : json) {
            Value cell = read(each);
            boolean isReal = "fd".contains(typecode);
            boolean isText = "uw".contains(typecode);
            boolean isUnsigned = "LQ".contains(typecode);
            if (isText && cell.getText().codePoints().count() == 1) {
                text.append(cell.getText());
            } else if (isReal && (cell.hasReal() || cell.hasInteger())) {
                cells.getRealsBuilder().addValues(cell.hasReal() ? cell.getReal() : real(String.valueOf(each)));
            } else if (isUnsigned && (cell.hasInteger() || cell.hasBigInteger())) {
                cells.getUnsignedBuilder().addValues(Long.parseUnsignedLong(String.valueOf(each)));
            } else if (!isText && cell.hasInteger()) {
                cells.getIntegersBuilder().addValues(cell.getInteger());
            } else {
                throw Fields.wrong(each, "a cell of the typecode " + typecode);
            }
        }
        return (text.isEmpty() ? cells : cells.setText(text.toString())).build();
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
