// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Hints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/** Creates protobuf values in canonical form, and checks them. */
public final class WireValues {
    /** The encoded null. */
    public static final Value NULL =
            Value.newBuilder().setNull(NullValue.NULL_VALUE).build();

    private WireValues() {}

    public static Value bool(boolean value) {
        return Value.newBuilder().setBoolean(value).build();
    }

    public static Value integer(long value) {
        return Value.newBuilder().setInteger(value).build();
    }

    /** Encodes an integer as {@code integer} if it fits into 64 bits, else as {@code big_integer}. */
    public static Value integer(BigInteger value) {
        return value.bitLength() < Long.SIZE
                ? integer(value.longValue())
                : Value.newBuilder()
                        .setBigInteger(ByteString.copyFrom(value.toByteArray()))
                        .build();
    }

    public static Value real(double value) {
        if (Double.isNaN(value)) {
            Variants.report(); // it keeps its bits, but all NaNs are equal
        }
        return Value.newBuilder().setReal(value).build();
    }

    /**
     * Encodes text.
     *
     * @throws IllegalArgumentException if the text is not well-formed Unicode, which the conversion to UTF-8 would
     *     change silently
     */
    public static Value text(String value) {
        return Value.newBuilder().setText(wellFormed(value)).build();
    }

    public static Value binary(byte[] value) {
        return Value.newBuilder().setBinary(ByteString.copyFrom(value)).build();
    }

    public static Value reference(long object) {
        return Value.newBuilder()
                .setReference(Reference.newBuilder().setObject(object))
                .build();
    }

    static Value opaque(String codec, ByteString payload) {
        return Value.newBuilder()
                .setOpaque(Opaque.newBuilder().setCodec(codec).setPayload(payload))
                .build();
    }

    /** Returns whether the values have the same content, apart from the order of maps, or the same fingerprint. */
    public static boolean equal(Value one, Value other) {
        Value a = Hints.without(one);
        Value b = Hints.without(other);
        return Fingerprints.match(a, b)
                || (Fingerprints.sizeWithout(a) == Fingerprints.sizeWithout(b)
                        && CanonicalForm.OF_BYTES
                                .of(Fingerprints.without(a))
                                .equals(CanonicalForm.OF_BYTES.of(Fingerprints.without(b))));
    }

    /** Returns a text that is the same for keys with the same content, and differs for all others. */
    public static String identity(Value key) {
        return CanonicalForm.OF_BYTES
                .of(Hints.withoutInKey(Fingerprints.without(key)))
                .toByteString()
                .toString(StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the text itself.
     *
     * @throws IllegalArgumentException if the text contains half of a surrogate pair, which UTF-8 cannot represent
     */
    public static String wellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
                    throw new IllegalArgumentException("This text has half of a surrogate pair at index " + i
                            + ", which UTF-8 cannot represent. Store the text as a byte[] in another encoding.");
                }
                i++;
            }
        }
        return text;
    }

    /** Returns the integer that is encoded as {@code integer} or {@code big_integer}. */
    static BigInteger toBigInteger(Value value) {
        return value.hasInteger()
                ? BigInteger.valueOf(value.getInteger())
                : new BigInteger(value.getBigInteger().toByteArray());
    }

    /** Returns whether the value contains a reference at any depth. */
    static boolean hasReference(Value value) {
        return switch (value.getKindCase()) {
            case REFERENCE -> true;
            case OPAQUE -> value.getOpaque().getReferencesCount() > 0;
            case LIST -> value.getList().getElementsList().stream().anyMatch(WireValues::hasReference);
            case MAP ->
                value.getMap().getEntriesList().stream()
                        .anyMatch(entry -> hasReference(entry.getKey()) || hasReference(entry.getValue()));
            default -> false;
        };
    }

    /** Returns whether the value can be a key: it has no references or NaNs, and only canonical opaque values. */
    public static boolean isKey(Value value) {
        return switch (value.getKindCase()) {
            case REFERENCE, KIND_NOT_SET -> false;
            case OPAQUE -> value.getOpaque().getCanonical() && !hasReference(value);
            case REAL -> !Double.isNaN(value.getReal());
            case LIST -> value.getList().getElementsList().stream().allMatch(WireValues::isKey);
            case MAP -> value.getMap().getEntriesList().stream().allMatch(WireValues::isKeyEntry);
            case NULL, BOOLEAN, INTEGER, BIG_INTEGER, TEXT, BINARY -> true;
        };
    }

    private static boolean isKeyEntry(MapEntry entry) {
        return isKey(entry.getKey()) && isKey(entry.getValue());
    }

    /**
     * Returns the value itself.
     *
     * @param what the role of the value in messages: {@code value} or {@code key}
     * @throws IllegalArgumentException if the value nests lists and maps deeper than the cluster accepts
     */
    public static Value notTooDeep(Value value, String what) {
        if (isDeeperThan(value, Limits.VALUE_DEPTH)) {
            throw new IllegalArgumentException(Nesting.tooDeep(what));
        }
        return value;
    }

    /**
     * Returns whether a value is nested deeper than {@code depth} levels. Stops at that depth, because the recursion
     * could otherwise overflow the stack.
     */
    private static boolean isDeeperThan(Value value, int depth) {
        if (depth == 0) {
            return true;
        }
        return switch (value.getKindCase()) {
            case LIST ->
                value.getList().getElementsList().stream().anyMatch(element -> isDeeperThan(element, depth - 1));
            case MAP ->
                value.getMap().getEntriesList().stream()
                        .anyMatch(entry ->
                                isDeeperThan(entry.getKey(), depth - 1) || isDeeperThan(entry.getValue(), depth - 1));
            default -> false;
        };
    }
}
