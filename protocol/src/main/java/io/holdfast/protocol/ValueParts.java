// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Counts the parts of values: the elements of lists, and the keys and values of maps, at any depth. A node creates an
 * object for each part whenever it reads the value, so the parts take more time and heap than their bytes suggest.
 */
public final class ValueParts {

    private ValueParts() {}

    /** Returns the parts of a value; those of an opaque value are its references. */
    public static int of(Value value) {
        if (!value.hasList() && !value.hasMap()) {
            return value.getOpaque().getReferencesCount();
        }
        int parts = 0;
        for (Value element : value.getList().getElementsList()) {
            parts += 1 + of(element);
        }
        for (MapEntry entry : value.getMap().getEntriesList()) {
            parts += 2 + of(entry.getKey()) + of(entry.getValue());
        }
        return parts;
    }

    /** Returns the parts of all values in a message. */
    public static int in(Message message) {
        if (message instanceof Value value) {
            return of(value);
        }
        if (message instanceof MapEntry entry) { // an update has thousands, and reflection is slow
            return of(entry.getKey()) + of(entry.getValue());
        }
        int parts = 0;
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            if (field.getKey().getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                List<?> messages = field.getKey().isRepeated() ? (List<?>) field.getValue() : List.of(field.getValue());
                for (Object each : messages) {
                    parts += in((Message) Objects.requireNonNull(each));
                }
            }
        }
        return parts;
    }
}
