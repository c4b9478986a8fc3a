// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Converts values to JSON without loss. A type that JSON lacks becomes an object with a field that begins with $.
 *
 * @param labels returns the label of the object with an id
 */
record ValueWriter(LongFunction<String> labels) {
    /** Size of the largest integer or key in its plain form. Parsers of JSON refuse very long ones. */
    private static final int PLAIN_BYTES = 400;

    @Nullable
    Object write(Value value) {
        boolean hasFingerprint = !value.getFingerprint().isEmpty() && !refers(value); // it would cover the former ids
        if (!hasFingerprint && value.getOriginal().isEmpty()) {
            return content(value);
        }
        Map<String, @Nullable Object> json = Fields.of("$value", content(value));
        if (hasFingerprint) {
            json.put("fingerprint", value.getFingerprint().toByteArray());
        }
        if (!value.getOriginal().isEmpty()) {
            json.put("original", value.getOriginal().toByteArray());
        }
        return json;
    }

    private static boolean refers(Value value) {
        return value.hasReference()
                || value.getOpaque().getReferencesCount() > 0
                || value.getList().getElementsList().stream().anyMatch(ValueWriter::refers)
                || value.getMap().getEntriesList().stream()
                        .anyMatch(entry -> refers(entry.getKey()) || refers(entry.getValue()));
    }

    private @Nullable Object content(Value value) {
        return switch (value.getKindCase()) {
            case NULL -> null;
            case BOOLEAN -> value.getBoolean();
            case INTEGER -> value.getInteger();
            case REAL -> real(value.getReal());
            case BIG_INTEGER -> big(value.getBigInteger().toByteArray());
            case TEXT -> value.getText();
            case BINARY -> Map.of("$bytes", value.getBinary().toByteArray());
            case LIST -> list(value.getList());
            case MAP -> map(value.getMap().getEntriesList());
            case REFERENCE -> reference(value.getReference());
            case OPAQUE -> opaque(value.getOpaque());
            case KIND_NOT_SET ->
                throw new IllegalArgumentException("a value has an unknown type; use the release of the cluster");
        };
    }

    static Object real(double real) {
        long bits = Double.doubleToRawLongBits(real);
        return Double.isFinite(real)
                ? real
                : Map.of(
                        "$real",
                        bits == Double.doubleToLongBits(real)
                                ? Double.toString(real)
                                : "NaN:" + Long.toHexString(bits));
    }

    private static Object big(byte[] bytes) {
        return bytes.length <= PLAIN_BYTES ? new BigInteger(bytes) : Map.of("$integer", bytes);
    }

    private Object list(ListValue list) {
        List<@Nullable Object> elements = new ArrayList<>();
        list.getElementsList().forEach(element -> elements.add(write(element)));
        return list.getFlavor() == ListValue.Flavor.LIST
                ? elements
                : Map.of("$" + list.getFlavor().name().toLowerCase(Locale.ROOT), elements);
    }

    private Object map(List<MapEntry> entries) {
        if (entries.stream()
                .map(MapEntry::getKey)
                .allMatch(key ->
                        key.hasText() && !key.getText().startsWith("$") && key.getSerializedSize() <= PLAIN_BYTES)) {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            entries.forEach(entry -> json.put(entry.getKey().getText(), write(entry.getValue())));
            return json;
        }
        return Map.of(
                "$map",
                entries.stream()
                        .map(entry -> entry(entry.getKey(), entry.getValue()))
                        .toList());
    }

    Map<String, @Nullable Object> entry(Value key, Value value) {
        Map<String, @Nullable Object> json = Fields.of("key", write(key));
        json.put("value", write(value));
        return json;
    }

    private Object reference(Reference reference) {
        Map<String, @Nullable Object> json = Fields.of("$object", labels.apply(reference.getObject()));
        if (reference.getKind() > 0) {
            json.put("kind", reference.getKind());
        }
        return json;
    }

    private Object opaque(Opaque opaque) {
        Map<String, @Nullable Object> json =
                Fields.of("$opaque", opaque.getPayload().toByteArray());
        json.put("codec", opaque.getCodec());
        if (opaque.getCanonical()) {
            json.put("canonical", true);
        }
        if (opaque.getReferencesCount() > 0) {
            json.put(
                    "references",
                    opaque.getReferencesList().stream().map(this::reference).toList());
        }
        return json;
    }
}
