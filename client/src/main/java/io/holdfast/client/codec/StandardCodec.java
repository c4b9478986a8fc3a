// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.codec;

import java.lang.reflect.Type;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A codec for values of all supported types. It decodes each value with the type that it was encoded with, as far as
 * the encoded form contains it.
 *
 * <p>Null, Boolean, numbers, text, bytes, List, Set, Map and shared objects are encoded as {@link Codec} describes.
 * Types that the encoded form does not distinguish are decoded as the most general one: integers as {@link Long} or
 * {@link java.math.BigInteger}, floating-point numbers as {@link Double}, a Character as {@link String}, and a Set as
 * {@link java.util.List}. A typed codec returns the exact type: {@code client.codec(Integer.class)}.
 *
 * <p>Records, enums, Instants and UUIDs are encoded as opaque values. The payload is a serialized {@code
 * holdfast.v1.Value} in the form that {@link Codec} describes. The codec name is {@code record:} or {@code enum:} and
 * the class name, for example {@code record:com.example.Job}, or {@code instant} or {@code uuid}.
 *
 * <p>So are BigDecimal, URI, Optional and the other values of {@code java.time}, with {@code jdk:} and the simple name
 * of the class, and arrays other than {@code byte[]}, with {@code jdk-array:} and {@link Class#getName}. The content of
 * an Optional and the elements of an array have the form of this codec. The content of a generic record or an Optional
 * may be decoded as another type; see {@link #refusingChanges}. A codec that is registered with {@link #with} takes
 * precedence for all of these.
 *
 * <p><b>Security.</b> To decode a record or an enum, the codec loads the class with the encoded name and calls its
 * constructor. It creates no objects of other classes by their names, except arrays, and never uses Java serialization.
 * If not all writers are trusted, specify the allowed classes with {@link #readingOnly}.
 *
 * <p>Opaque values cannot be keys of a dict. Use a typed codec for keys of these types.
 */
public interface StandardCodec extends Codec<@Nullable Object> {
    /**
     * Returns this codec with support for another class, which is encoded as an opaque value.
     *
     * <p>If a class is registered several times, it is encoded with its last name and decoded with all of them.
     *
     * @param name identifies the class in all clients; it should not be a Java class name
     * @param type the class; subclasses are not included
     * @param write converts a value to bytes; equal values must have equal bytes
     * @param read converts bytes to a value
     * @throws IllegalArgumentException if the name is empty, or this codec already uses it for another purpose
     */
    <T> StandardCodec with(String name, Class<T> type, Function<T, byte[]> write, Function<byte[], T> read);

    /**
     * Returns this codec with support for another class, whose bytes can differ for equal values.
     *
     * @param name identifies the class in all clients; it should not be a Java class name
     * @param type the class; subclasses are not included
     * @throws IllegalArgumentException if the name is empty, or this codec already uses it for another purpose
     */
    default <T> StandardCodec with(String name, Class<T> type, OpaqueFormat<T> format) {
        return with(name, type, format::write, format::read);
    }

    /** Returns this codec with the restriction that it decodes no other records and enums than these. */
    StandardCodec readingOnly(Class<?>... classes);

    /**
     * Returns this codec with a check of each value that it stores. If an unknown type argument would make the value
     * return unequal, as a {@code Box<Integer>} returns with a Long, the write throws {@link IllegalArgumentException}.
     * Without the check, the codec stores the value, and logs one warning for each class that changes.
     */
    default StandardCodec refusingChanges() {
        throw new UnsupportedOperationException("refusingChanges");
    }

    /**
     * Returns the codec for values of one type.
     *
     * @throws IllegalArgumentException if the type is not supported; the message explains what to do
     */
    <T> Codec<T> typed(Class<T> type);

    /** @deprecated Use {@link #typed(Class)}, with {@link io.holdfast.client.Codecs#listOf} or {@code mapOf}. */
    @Deprecated
    default Codec<Object> typed(Type type) {
        throw new UnsupportedOperationException(
                "The codec " + this + " was not created by this client, and has no codec for " + type + ".");
    }

    /** Returns this codec for values that are not null. */
    Codec<Object> objects();
}
