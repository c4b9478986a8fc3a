// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.codec;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts Java values to encoded values that every language can read, and back.
 *
 * <pre>{@code
 * record Job(String command, int priority, Instant due) {}
 *
 * SharedDict<UUID, Job> jobs = client.dict("jobs", client.codec(UUID.class), client.codec(Job.class));
 * }</pre>
 *
 * <p>Codecs are obtained from {@link io.holdfast.client.HoldfastClient#codec} and from {@link
 * io.holdfast.client.Codecs}, which also creates codecs for other classes. Applications do not implement this
 * interface.
 *
 * <p>The typed codecs use these encoded forms, which contain no names of packages:
 *
 * <table>
 *   <caption>Encoded forms</caption>
 *   <tr><th>Java</th><th>encoded</th></tr>
 *   <tr><td>Boolean</td><td>boolean</td></tr>
 *   <tr><td>Byte, Short, Integer, Long</td><td>integer; one that does not fit cannot be decoded</td></tr>
 *   <tr><td>BigInteger</td><td>integer if it fits into 64 bits, else big_integer</td></tr>
 *   <tr><td>Float, Double</td><td>real; one that does not fit into a Float exactly cannot be decoded as Float</td></tr>
 *   <tr><td>String, Character</td><td>text</td></tr>
 *   <tr><td>byte[]</td><td>binary</td></tr>
 *   <tr><td>Instant</td><td>text, ISO 8601 in UTC: {@code 2026-11-22T19:20:58.5Z}</td></tr>
 *   <tr><td>other values of java.time</td><td>text, ISO 8601: {@code PT1.5S}, {@code 2026-11-22}. A ZonedDateTime has
 *       its zone in brackets, and a ZoneId is its id</td></tr>
 *   <tr><td>BigDecimal</td><td>text, with its scale: {@code 1.10}, {@code 1E+3}; at most 10,000 characters</td></tr>
 *   <tr><td>URI</td><td>text, with scheme and host in lower case, and escapes in upper case</td></tr>
 *   <tr><td>UUID</td><td>text, lower-case with hyphens</td></tr>
 *   <tr><td>enum</td><td>text: the name of the constant</td></tr>
 *   <tr><td>record</td><td>map from component name to value, in the order of declaration. When it is decoded, unknown
 *       entries are ignored, and missing entries are null</td></tr>
 *   <tr><td>sealed interface or abstract class</td><td>map with one entry, from the simple name of the value's class
 *       to the value</td></tr>
 *   <tr><td>List, array, Collection that is a List</td><td>list</td></tr>
 *   <tr><td>Set</td><td>list, in the order of the elements' encoded bytes</td></tr>
 *   <tr><td>Map</td><td>map</td></tr>
 *   <tr><td>Optional with a type argument</td><td>the value, or null if it is empty</td></tr>
 *   <tr><td>shared objects</td><td>reference</td></tr>
 *   <tr><td>Object; raw List, Collection, Map and Optional</td><td>see {@link StandardCodec}</td></tr>
 *   <tr><td>type variable, wildcard, generic array</td><td>as for Object, but decoded with the type argument</td></tr>
 * </table>
 *
 * <p><b>Type arguments.</b> A component that is declared as {@code Box<Integer>} returns with an Integer. The codec of
 * {@code Box.class} does not know the type argument, and would return a Long. It logs a warning, or refuses the value
 * with {@link StandardCodec#refusingChanges}. An empty Optional within a collection would return as null, and is always
 * refused. The keys of a dict and the values that a method only searches for are not refused.
 *
 * <p>Places that are declared as Object, as {@code ?}, or as a raw List, Collection or Map return the general types of
 * {@link StandardCodec}. A type argument that is a class of lists or maps, such as ArrayList, returns as an equal List
 * or Map of another class, so declare the interface. A component of the type Optional that is null returns empty.
 *
 * <p><b>Order of maps.</b> A map is encoded in its order of iteration, and returns in that order. The order has no
 * effect on the equality of {@link EncodedValue}s, or on methods such as {@code indexOf} and {@code compareAndSet}. If
 * a map is within an opaque value, such as a record of the standard codec, or within an element of a set, the cluster
 * compares by a fingerprint that the client adds. That needs cluster version 6 at the time when the client connects. A
 * value that was stored without a fingerprint is found only with such maps in the same order.
 *
 * <p>Codecs are immutable and safe for use by multiple threads.
 *
 * @param <T> the Java type
 */
public interface Codec<T extends @Nullable Object> {
    /**
     * Encodes a value.
     *
     * @throws IllegalArgumentException if the codec does not support the value. Lists, maps and records can be nested
     *     30 levels deep; a collection that contains itself is not supported
     */
    EncodedValue encode(T value);

    /**
     * Decodes a value.
     *
     * <p>A reference to a deleted object is decoded as null if the codec supports null, and also within a collection or
     * a record.
     *
     * @throws io.holdfast.client.errors.DecodingException if the value does not have the type of this codec
     * @throws io.holdfast.client.errors.ObjectDeletedException if the value is a reference to a deleted object, and the
     *     codec does not support null
     */
    T decode(EncodedValue value);

    /** @deprecated Use {@link io.holdfast.client.Codecs#standard}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    static StandardCodec standard() {
        return io.holdfast.client.Codecs.standard();
    }

    /** @deprecated Use {@link io.holdfast.client.Codecs#of}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    static <T> Codec<T> of(Class<T> type) {
        return io.holdfast.client.Codecs.of(type);
    }

    /** @deprecated Use {@link io.holdfast.client.Codecs#listOf}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    static <T extends @Nullable Object> Codec<List<T>> listOf(Codec<T> element) {
        return io.holdfast.client.Codecs.listOf(element);
    }

    /** @deprecated Use {@link io.holdfast.client.Codecs#mapOf}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    static <K, V extends @Nullable Object> Codec<Map<K, V>> mapOf(Codec<K> key, Codec<V> value) {
        return io.holdfast.client.Codecs.mapOf(key, value);
    }

    /** @deprecated Use {@link io.holdfast.client.Codecs#nullable}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    static <T> Codec<@Nullable T> nullable(Codec<T> codec) {
        return io.holdfast.client.Codecs.nullable(codec);
    }
}
