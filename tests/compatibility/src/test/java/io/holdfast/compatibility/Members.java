// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Reads fields of the product by reflection, so that it needs no accessors for these tests. */
final class Members {
    private Members() {}

    static Object value(Field field, @Nullable Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field + " cannot be read", e);
        }
    }

    /** Returns a constant, named by its class below {@code io.holdfast} and its field. */
    static long constant(String name) throws ReflectiveOperationException {
        int dot = name.lastIndexOf('.');
        Field field = Class.forName("io.holdfast." + name.substring(0, dot)).getDeclaredField(name.substring(dot + 1));
        return ((Number) value(field, null)).longValue();
    }
}
