// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.errors.DecodingException;
import io.holdfast.protocol.v1.Value;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes an array as a list. */
record ArrayCodec(Class<?> type, ValueCodec<@Nullable Object> element) implements ValueCodec<Object> {
    @Override
    public Value encode(Object array, int depth) {
        if (array.getClass() != type) {
            throw new IllegalArgumentException("A " + array.getClass().getTypeName() + " would be read as a "
                    + type.getTypeName() + ". Use an array of exactly the declared type.");
        }
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < Array.getLength(array); i++) {
            elements.add(Array.get(array, i));
        }
        return new CollectionCodecs.OfList<@Nullable Object>(element).encode(elements, depth);
    }

    @Override
    public Object decode(Value value, int depth) {
        List<@Nullable Object> elements = new CollectionCodecs.OfList<@Nullable Object>(element).decode(value, depth);
        Object array = Array.newInstance(type.getComponentType(), elements.size());
        for (int i = 0; i < elements.size(); i++) {
            try {
                Array.set(array, i, elements.get(i));
            } catch (IllegalArgumentException e) {
                throw new DecodingException("The element " + i + " does not fit into a " + type.getTypeName() + ".", e);
            }
        }
        return array;
    }
}
