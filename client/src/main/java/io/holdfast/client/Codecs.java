// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.codec.OpaqueFormat;
import io.holdfast.client.codec.StandardCodec;
import io.holdfast.client.internal.codec.CollectionCodecs;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.FormatCodec;
import io.holdfast.client.internal.codec.MappedCodec;
import io.holdfast.client.internal.codec.OpaqueCodec;
import io.holdfast.client.internal.codec.ValueCodec;
import io.holdfast.client.internal.codec.WireValue;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates codecs.
 *
 * <pre>{@code
 * Codec<Money> money = Codecs.mapping(Codecs.of(String.class), Money::toString, Money::parse);
 * SharedDict<String, Money> prices = client.dict("prices", Codecs.of(String.class), money);
 * }</pre>
 *
 * <p>The codecs of this class do not decode references to shared objects. The codecs of {@link HoldfastClient#codec()}
 * and {@link HoldfastClient#codec(Class)} do.
 */
public final class Codecs {
    private Codecs() {}

    /** Returns a codec for values of all supported types. */
    public static StandardCodec standard() {
        return DynamicCodec.plain();
    }

    /**
     * Returns a codec for values of one type. {@link Codec} lists the supported types.
     *
     * @throws IllegalArgumentException if the type is not supported; the message explains what to do
     */
    public static <T> Codec<T> of(Class<T> type) {
        return DynamicCodec.plain().typed(type);
    }

    /**
     * Returns a codec that converts values to another type and encodes them with the codec of that type.
     *
     * @param codec the codec of the other type
     * @param to converts a value to the other type; equal values must have equal results
     * @param from converts a value of the other type back. If it throws an exception, the value counts as not decodable
     */
    public static <T, U> Codec<T> mapping(Codec<U> codec, Function<T, U> to, Function<U, T> from) {
        return new MappedCodec<>(ValueCodec.of(codec), to, from);
    }

    /**
     * Returns a codec that encodes the values of one class as opaque bytes. Opaque values cannot be keys of a dict.
     *
     * @param name identifies the class in all clients; it should not be a Java class name
     * @param write converts a value to bytes; equal values must have equal bytes
     * @param read converts bytes to a value
     * @throws IllegalArgumentException if the name is empty
     */
    public static <T> Codec<T> opaque(String name, Function<T, byte[]> write, Function<byte[], T> read) {
        return new OpaqueCodec<>(name, write, read);
    }

    /**
     * Returns a codec that encodes the values of one class as opaque bytes, which can differ for equal values.
     *
     * @param name identifies the class in all clients; it should not be a Java class name
     * @throws IllegalArgumentException if the name is empty
     */
    public static <T> Codec<T> opaque(String name, OpaqueFormat<T> format) {
        return new FormatCodec<>(name, format);
    }

    /** Returns a codec for lists. Decoded lists are unmodifiable. */
    public static <T extends @Nullable Object> Codec<List<T>> listOf(Codec<T> element) {
        return new CollectionCodecs.OfList<>(ValueCodec.of(element));
    }

    /** Returns a codec for maps. Decoded maps are unmodifiable and keep the order of the entries. */
    public static <K, V extends @Nullable Object> Codec<Map<K, V>> mapOf(Codec<K> key, Codec<V> value) {
        return new CollectionCodecs.OfMap<>(ValueCodec.of(key), ValueCodec.of(value));
    }

    /** Returns a codec for the values of the given codec and null. */
    public static <T> Codec<@Nullable T> nullable(Codec<T> codec) {
        return new CollectionCodecs.OfNullable<>(ValueCodec.of(codec));
    }

    /**
     * Returns the encoded value that {@link EncodedValue#toByteArray} has serialized.
     *
     * @throws IllegalArgumentException if the bytes are not an encoded value
     */
    public static EncodedValue parse(byte[] bytes) {
        return WireValue.parse(bytes);
    }
}
