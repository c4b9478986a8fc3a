// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import com.google.protobuf.MessageLite;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copy of all fields and collections that a model reaches. It lets the model try the steps of a refused transaction
 * and forget them, without code in the models of the kinds.
 */
final class ModelSnapshot {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> each = type; isOfModel(each); each = each.getSuperclass()) {
                Stream.of(each.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .forEach(fields::add);
            }
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Runnable> restorers = new ArrayList<>();

    ModelSnapshot(WorldModel world) {
        visit(world);
    }

    /** Returns the model to the state in which it was copied. */
    void restore() {
        restorers.forEach(Runnable::run);
    }

    /** Returns false for values that never change, and for what the kernel has reported. */
    private static boolean isOfModel(Class<?> type) {
        return type.getName().startsWith("io.holdfast.statemachine.")
                && !MessageLite.class.isAssignableFrom(type)
                && !type.isEnum()
                && !type.isHidden()
                && type != OutcomeCheck.class
                && type != ProgressSnapshot.class;
    }

    private void visit(@Nullable Object object) {
        if (object instanceof Map<?, ?> map && seen.add(map)) {
            copy(map);
        } else if (object instanceof Collection<?> collection && seen.add(collection)) {
            copy(collection);
        } else if (object != null && !FIELDS.get(object.getClass()).isEmpty() && seen.add(object)) {
            FIELDS.get(object.getClass()).forEach(field -> copy(object, field));
        }
    }

    private <K, V> void copy(Map<K, V> map) {
        List<K> keys = new ArrayList<>(map.keySet());
        List<V> values = new ArrayList<>(map.values());
        restorers.add(() -> {
            if (!areSame(keys, map.keySet()) || !areSame(values, map.values())) {
                map.clear();
                IntStream.range(0, keys.size()).forEach(i -> map.put(keys.get(i), values.get(i)));
            }
        });
        values.forEach(this::visit);
    }

    private <E> void copy(Collection<E> collection) {
        List<E> elements = new ArrayList<>(collection);
        restorers.add(() -> {
            if (!areSame(elements, collection)) { // an unmodifiable one has not changed
                collection.clear();
                collection.addAll(elements);
            }
        });
        elements.forEach(this::visit);
    }

    /** Compares identities, because a nested collection may have been replaced by an equal one. */
    @SuppressWarnings("ReferenceEquality") // unchanged elements are the same objects
    private static boolean areSame(List<?> before, Collection<?> now) {
        Iterator<?> each = now.iterator();
        return before.size() == now.size() && before.stream().allMatch(element -> element == each.next());
    }

    private void copy(Object object, Field field) {
        try {
            Object value = field.get(object);
            if (!Modifier.isFinal(field.getModifiers())) {
                restorers.add(() -> set(object, field, value));
            }
            visit(value);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }

    private static void set(Object object, Field field, Object value) {
        try {
            field.set(object, value);
        } catch (IllegalAccessException e) {
            throw new LinkageError(field.toString(), e);
        }
    }
}
