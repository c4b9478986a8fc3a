// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.StandardCodec;

/**
 * Stores values of one class as JSON, with Jackson. Use it for classes that are not records, or that already have
 * Jackson's annotations.
 *
 * <pre>{@code
 * SharedDict<String, Order> orders =
 *         client.dict("orders", client.codec(String.class), JacksonCodec.of("order", Order.class));
 *
 * // or for every dict of the client, also inside lists, maps and records:
 * HoldfastClient.builder().codec(JacksonCodec.register(Codecs.standard(), "order", Order.class));
 * }</pre>
 *
 * <p><b>Format.</b> In the protocol it is an opaque value of the codec {@code json:<name>}, whose payload is the JSON
 * in UTF-8. All clients know the class by this name. It is not a Java name, so the class can be moved, and programs in
 * other languages can read the JSON. Opaque values cannot be keys of a dict.
 *
 * <p><b>Equality.</b> Equal values have equal encodings, which compare-and-set needs. Properties and the entries of
 * maps are sorted by name, and the elements of sets by their JSON. An EnumSet, a SortedMap and a JsonNode keep their
 * own order, and the cluster compares them by a fingerprint, as {@link Codec} describes for maps. Values whose JSON
 * differs in more than the order stay different, such as URIs whose hosts differ in case. So does an EnumSet that is
 * declared as Object. If a class has its own serializer, that must write equal values equally.
 *
 * <p><b>Values that would change.</b> A write reads its JSON again. The value would change if that fails, if a set
 * loses elements, if a part that is declared with a type variable returns as another class, or if the class defines
 * {@code equals} and the value returns unequal. Arrays are compared by their elements. The codec stores such a value,
 * and logs one warning for each class. A {@link #strict} codec refuses it. Values that are only compared or searched
 * for are not checked, and these changes do not count:
 *
 * <ul>
 *   <li>Places that are declared as Object, {@code ?}, a raw collection or JsonNode return the general types of JSON,
 *       such as an Integer for a small Long, and a Map for an object.
 *   <li>Transient fields, and properties that an annotation excludes, do not return.
 *   <li>An object whose fields all return equal may be unequal, such as an entity without an id.
 * </ul>
 *
 * <p><b>Security.</b> The content never selects a class, because there is no default typing. The only exception are
 * subtypes that your class names in an annotation ({@code @JsonSubTypes} with {@code Id.NAME}). Java serialization is
 * not used.
 *
 * <p><b>Versions.</b> Unknown properties are ignored, and missing ones keep the values that the class's constructor
 * sets. So old and new clients can run at the same time. If an old client reads a value and writes it back, the unknown
 * properties are lost.
 *
 * <p>{@code java.time} is written as ISO-8601 text. A shared object within a value is refused, because the cluster
 * would not detect the reference and might reclaim the object. Use a record for such values, with its typed codec.
 *
 * <p>Immutable and thread-safe.
 *
 * @param <T> the class
 */
@SuppressWarnings("UnusedTypeParameter") // source code of programs may name it
public final class JacksonCodec<T> {
    private static final String PREFIX = "json:";

    private JacksonCodec() {}

    /**
     * Returns the codec of a class.
     *
     * @param name the name by which all clients know the class
     * @throws IllegalArgumentException if the name is empty
     */
    public static <T> Codec<T> of(String name, Class<T> type) {
        String tag = tag(name, type);
        return Codecs.opaque(tag, new JsonFormat<>(tag, type, false));
    }

    /**
     * Returns a codec that also supports a class, wherever a value of it occurs.
     *
     * @param name the name by which all clients know the class
     * @param type exactly this class, not its subclasses
     * @throws IllegalArgumentException if the name is empty
     */
    public static <T> StandardCodec register(StandardCodec standard, String name, Class<T> type) {
        String tag = tag(name, type);
        return standard.with(tag, type, new JsonFormat<>(tag, type, false));
    }

    /**
     * Returns a codec like {@link #of}, whose writes throw {@link IllegalArgumentException} for a value that would
     * change. Both codecs write the same JSON.
     */
    public static <T> Codec<T> strict(String name, Class<T> type) {
        String tag = tag(name, type);
        return Codecs.opaque(tag, new JsonFormat<>(tag, type, true));
    }

    /** Returns a codec like {@link #register}, which checks the values of the class as {@link #strict} does. */
    public static <T> StandardCodec registerStrict(StandardCodec standard, String name, Class<T> type) {
        String tag = tag(name, type);
        return standard.with(tag, type, new JsonFormat<>(tag, type, true));
    }

    private static String tag(String name, Class<?> type) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("A codec needs a name, by which all clients know " + type.getName());
        }
        return PREFIX + name;
    }
}
