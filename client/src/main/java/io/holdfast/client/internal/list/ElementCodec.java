// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.list;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ListReply;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the elements of a list, including null. */
record ElementCodec<E extends @Nullable Object>(ContentCodec<E> elements, CommandExecutor executor) {

    /** Creates the codec. It supports null in addition to the values of the given codec. */
    static <E extends @Nullable Object> ElementCodec<E> of(Codec<E> elements, CommandExecutor executor) {
        return new ElementCodec<>(ContentCodec.of(elements), executor);
    }

    /**
     * Encodes an element.
     *
     * @throws IllegalArgumentException if the codec does not support the element, or it is too large
     */
    Value encode(E element) {
        return executor.limits().checkedValue(elements.encode(element));
    }

    /** Encodes an element that is only compared with the stored ones. */
    Value expected(E element) {
        return executor.limits().checkedValue(elements.encodeToMatch(element));
    }

    /** Encodes all elements. Takes a copy first, because the collection can change meanwhile. */
    @SuppressWarnings("unchecked") // the array of a collection of E contains only E
    List<Value> encode(Collection<? extends E> all) {
        E[] elements = (E[]) all.toArray();
        List<Value> encoded = new ArrayList<>(elements.length);
        for (E each : elements) {
            encoded.add(encode(each));
        }
        return encoded;
    }

    /**
     * Encodes all elements for one command.
     *
     * @throws IllegalArgumentException if there are too many elements or bytes
     */
    List<Value> encodeForOne(Collection<? extends E> all) {
        List<Value> encoded = encode(all);
        return executor.limits().checkedBulk(encoded, Value::getSerializedSize);
    }

    /** Splits values into as few parts as possible that fit into one command each. */
    List<List<Value>> parts(List<Value> all) {
        return executor.limits().<Value>batch(Limits.BULK_VALUES).split(all);
    }

    /**
     * Encodes an object of any type. Returns null if this is not possible, so that the list cannot contain the object.
     */
    @SuppressWarnings({"unchecked", "NullAway"}) // the codec detects an object that is not an E
    @Nullable
    Value lookup(@Nullable Object element) {
        try {
            return expected((E) element);
        } catch (ClassCastException | IllegalArgumentException e) {
            return null;
        }
    }

    E decode(Value value) {
        return elements.decode(value);
    }

    List<E> decode(List<Value> values) {
        List<E> decoded = new ArrayList<>(values.size());
        values.forEach(value -> decoded.add(decode(value)));
        return decoded;
    }

    /** Decodes the values into an unmodifiable list. */
    List<E> copy(List<Value> values) {
        return Collections.unmodifiableList(decode(values));
    }

    /** Returns the element that the command has replaced or removed. */
    E previous(ListReply reply) {
        return elements.decodeTaken(reply.getValue());
    }
}
