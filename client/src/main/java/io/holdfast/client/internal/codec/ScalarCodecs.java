// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Codecs of values that contain no other values. */
public final class ScalarCodecs {
    private static final Map<Class<?>, ValueCodec<?>> BY_TYPE = Map.ofEntries(
            Map.entry(
                    Boolean.class,
                    new PlainCodec<Boolean>(
                            "a boolean", WireValues::bool, v -> v.hasBoolean() ? v.getBoolean() : null)),
            Map.entry(Byte.class, new PlainCodec<Byte>("an integer of 8 bits", WireValues::integer, v -> {
                Long in = within(v, Byte.MIN_VALUE, Byte.MAX_VALUE);
                return in == null ? null : in.byteValue();
            })),
            Map.entry(Short.class, new PlainCodec<Short>("an integer of 16 bits", WireValues::integer, v -> {
                Long in = within(v, Short.MIN_VALUE, Short.MAX_VALUE);
                return in == null ? null : in.shortValue();
            })),
            Map.entry(Integer.class, new PlainCodec<Integer>("an integer of 32 bits", WireValues::integer, v -> {
                Long in = within(v, Integer.MIN_VALUE, Integer.MAX_VALUE);
                return in == null ? null : in.intValue();
            })),
            Map.entry(
                    Long.class,
                    new PlainCodec<Long>(
                            "an integer of 64 bits", WireValues::integer, v -> v.hasInteger() ? v.getInteger() : null)),
            Map.entry(
                    BigInteger.class,
                    new PlainCodec<BigInteger>(
                            "an integer",
                            WireValues::integer,
                            v -> v.hasInteger() || v.hasBigInteger() ? WireValues.toBigInteger(v) : null)),
            Map.entry(
                    Float.class,
                    new PlainCodec<Float>("a real of single precision", WireValues::real, ScalarCodecs::exactFloat)),
            Map.entry(
                    Double.class,
                    new PlainCodec<Double>("a real", WireValues::real, v -> v.hasReal() ? v.getReal() : null)),
            Map.entry(
                    String.class,
                    new PlainCodec<String>("text", WireValues::text, v -> v.hasText() ? v.getText() : null)),
            Map.entry(
                    Character.class,
                    new PlainCodec<Character>(
                            "text of one character",
                            c -> WireValues.text(c.toString()),
                            v -> v.getText().length() == 1 ? v.getText().charAt(0) : null)),
            Map.entry(
                    byte[].class,
                    new PlainCodec<byte[]>(
                            "bytes",
                            WireValues::binary,
                            v -> v.hasBinary() ? v.getBinary().toByteArray() : null)),
            Map.entry(
                    Instant.class,
                    new PlainCodec<Instant>(
                            "an instant as ISO-8601 text", i -> WireValues.text(i.toString()), ScalarCodecs::instant)),
            Map.entry(
                    UUID.class,
                    new PlainCodec<UUID>(
                            "a UUID as text",
                            u -> WireValues.text(u.toString()),
                            v -> v.hasText() ? UUID.fromString(v.getText()) : null)));

    private ScalarCodecs() {}

    /** Returns the codec of a boxed type, or null if this class does not support it. */
    static @Nullable ValueCodec<?> of(Class<?> type) {
        return BY_TYPE.get(type);
    }

    /** Returns the codec of a type that this class is known to support. */
    @SuppressWarnings("unchecked") // the codec that is registered for a class has its type
    public static <T> ValueCodec<T> require(Class<T> type) {
        return (ValueCodec<T>) Objects.requireNonNull(of(type));
    }

    private static @Nullable Long within(Value value, long least, long most) {
        return value.hasInteger() && value.getInteger() >= least && value.getInteger() <= most
                ? value.getInteger()
                : null;
    }

    private static @Nullable Float exactFloat(Value value) {
        float rounded = (float) value.getReal();
        return value.hasReal() && Double.compare(rounded, value.getReal()) == 0 ? rounded : null;
    }

    private static @Nullable Instant instant(Value value) {
        try {
            return value.hasText() ? Instant.parse(value.getText()) : null;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Returns a value as a cell of that type stores it, so that a condition finds it equal. */
    public static Value asStored(Typecode<?> typecode, Value value) {
        return typecode.letter() == 'f' && value.hasReal()
                ? Value.newBuilder().setReal((float) value.getReal()).build()
                : value;
    }
}
