// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Value;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Computes the one form of all encodings of a value, whose hash is its fingerprint. Clusters store fingerprints, so the
 * form must never change.
 *
 * @param known the forms of parts that their bytes do not determine, such as sets; by identity
 */
record CanonicalForm(Map<Value, Value> known) {
    /** Computes the form of values of which only the bytes are known. */
    static final CanonicalForm OF_BYTES = new CanonicalForm(Map.of());

    private static final Value NAN = Value.newBuilder().setReal(Double.NaN).build();

    /** Returns the first bytes of the SHA-256 hash of the canonical form. */
    ByteString fingerprint(Value value) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(of(value).toByteArray());
            return ByteString.copyFrom(hash, 0, Fingerprints.BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK must have SHA-256", e);
        }
    }

    Value of(Value value) {
        return of(value, 1);
    }

    /** Returns the form of a list that stands for a set. */
    Value ofSet(Value set) {
        return list(set, sorted(elements(set, 1), element -> element));
    }

    private Value of(Value value, int depth) {
        Value form = known.isEmpty() ? null : known.get(value);
        if (form != null) {
            return form;
        }
        return switch (value.getKindCase()) {
            case LIST -> list(value, elements(value, depth));
            case MAP -> map(value, depth);
            case REAL -> Double.isNaN(value.getReal()) ? NAN : value;
            case OPAQUE -> opaque(value, depth);
            case NULL, BOOLEAN, INTEGER, BIG_INTEGER, TEXT, BINARY, REFERENCE, KIND_NOT_SET -> value;
        };
    }

    private List<Value> elements(Value list, int depth) {
        return list.getList().getElementsList().stream()
                .map(element -> of(element, depth + 1))
                .toList();
    }

    private static Value list(Value like, List<Value> elements) {
        return Value.newBuilder()
                .setList(ListValue.newBuilder()
                        .setFlavorValue(like.getList().getFlavorValue())
                        .addAllElements(elements))
                .build();
    }

    private Value map(Value map, int depth) {
        List<MapEntry> entries = map.getMap().getEntriesList().stream()
                .map(entry -> MapEntry.newBuilder()
                        .setKey(of(entry.getKey(), depth + 1))
                        .setValue(of(entry.getValue(), depth + 1))
                        .build())
                .toList();
        return Value.newBuilder()
                .setMap(MapValue.newBuilder().addAllEntries(sorted(entries, MapEntry::getKey)))
                .build();
    }

    /** Looks into the payloads of the standard codec, as deep as that codec writes them. */
    private Value opaque(Value opaque, int depth) {
        if (depth > Limits.VALUE_DEPTH
                || !DynamicCodec.hasValueAsPayload(opaque.getOpaque().getCodec())) {
            return opaque;
        }
        ByteString bytes = opaque.getOpaque().getPayload();
        try {
            Value payload = Value.parseFrom(bytes);
            return payload.toByteString().equals(bytes)
                    ? withPayload(
                            opaque,
                            of(payload, payload.hasOpaque() ? depth + 1 : depth).toByteString())
                    : opaque;
        } catch (InvalidProtocolBufferException e) {
            return opaque; // an application has given its own codec such a name
        }
    }

    static Value withPayload(Value opaque, ByteString payload) {
        return WireValues.opaque(opaque.getOpaque().getCodec(), payload);
    }

    /** Sorts by the bytes of a value, which are computed once for each element. */
    static <T> List<T> sorted(List<T> all, Function<T, Value> by) {
        return all.stream()
                .map(each -> Map.entry(by.apply(each).toByteString(), each))
                .sorted(Map.Entry.comparingByKey(ByteString.unsignedLexicographicalComparator()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
