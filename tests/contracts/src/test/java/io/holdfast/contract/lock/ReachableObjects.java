// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Counts the objects that an object keeps, through Holdfast's classes, collections and arrays. The size of the heap
 * would not do, because the nodes of a test cluster share it.
 */
final class ReachableObjects {
    private ReachableObjects() {}

    /** Throws {@link java.util.ConcurrentModificationException} if another thread changes a collection meanwhile. */
    static int count(Object root) throws IllegalAccessException {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>(Set.of(root));
        while (!open.isEmpty()) {
            Object next = open.pop();
            if (seen.add(next)) {
                Arrays.stream(elements(next)).filter(Objects::nonNull).forEach(open::push);
                addFields(next, open);
            }
        }
        return seen.size();
    }

    private static Object[] elements(Object object) {
        return switch (object) {
            case Map<?, ?> map ->
                new Object[] {map.keySet().toArray(), map.values().toArray()};
            case Collection<?> collection -> collection.toArray();
            case AtomicReference<?> reference -> new Object[] {reference.get()};
            case Object[] array -> array;
            case null, default -> new Object[0];
        };
    }

    /** Leaves out Netty's pool of buffers. The client's jar relocates it, and it grows with the size of the frames. */
    private static boolean isEntered(String className) {
        return className.startsWith("io.holdfast.") && !className.contains(".netty.buffer.");
    }

    private static void addFields(Object object, Deque<Object> open) throws IllegalAccessException {
        for (Class<?> type = object.getClass(); isEntered(type.getName()); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    Object value = field.get(object);
                    if (value != null) {
                        open.push(value);
                    }
                }
            }
        }
    }
}
