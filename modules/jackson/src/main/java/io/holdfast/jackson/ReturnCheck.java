// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares a value with the value that its JSON gives. {@code equals} alone would refuse too much: a class need not
 * define it, arrays do not, and a class may ask for the general types of JSON or exclude properties. So unequal values
 * are compared property by property.
 */
final class ReturnCheck {
    private final JsonMapper mapper;
    private final Class<?> root;
    private final Map<JavaType, BeanShape> shapes;

    /** The objects that were compared, because annotations let Jackson write objects that refer to each other. */
    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    /**
     * Creates the check of one value.
     *
     * @param shapes a cache that the checks of a class share
     */
    ReturnCheck(JsonMapper mapper, Class<?> root, Map<JavaType, BeanShape> shapes) {
        this.mapper = mapper;
        this.root = root;
        this.shapes = shapes;
    }

    /**
     * A part of the value.
     *
     * @param isVariable whether the type has a variable whose argument is unknown, so that Object stands for that
     * @param mustBeEqual whether all enclosing classes define {@code equals}
     */
    private record Place(String path, JavaType type, boolean isVariable, boolean mustBeEqual) {
        Place inner(String step, @Nullable JavaType inner) {
            return new Place(path + step, inner == null ? TypeFactory.unknownType() : inner, isVariable, mustBeEqual);
        }

        boolean isGeneral() {
            return (type.isJavaLangObject() && !isVariable) || type.isTypeOrSubTypeOf(JsonNode.class);
        }
    }

    /**
     * Checks that a value has returned unchanged.
     *
     * @throws IllegalArgumentException with the property that has changed
     */
    void require(Object value, Object read) {
        try {
            compare(new Place(root.getSimpleName(), mapper.constructType(root), false, true), value, read);
        } catch (StackOverflowError e) {
            // The equals of objects that refer to each other does not end, so it cannot report a change.
        }
    }

    private void compare(Place place, @Nullable Object value, @Nullable Object read) {
        if (Objects.deepEquals(value, read) || place.isGeneral()) {
            return;
        }
        if (value == null || read == null) {
            refuseIf(place.mustBeEqual(), place, value, read);
        } else if (value instanceof Map<?, ?> map && read instanceof Map<?, ?> readMap) {
            maps(place, map, readMap);
        } else if (value instanceof Collection<?> all && read instanceof Collection<?> readAll) {
            collections(place, all, readAll);
        } else if (value instanceof Object[] all && read instanceof Object[] readAll) {
            elements(place.inner("[]", place.type().getContentType()), Arrays.asList(all), Arrays.asList(readAll));
        } else if (value.getClass() != read.getClass()) {
            boolean mustBeEqual = place.mustBeEqual() && definesEquals(value);
            refuseIf(mustBeEqual || place.isVariable(), place, value, read);
        } else if (visited.add(value)) {
            properties(place, value, read);
        }
    }

    private void maps(Place place, Map<?, ?> map, Map<?, ?> read) {
        refuseIf(place.mustBeEqual() && map.size() != read.size(), place, map, read);
        Place keys = place.inner(".key", place.type().getKeyType());
        Place values = place.inner(".value", place.type().getContentType());
        map.forEach((key, value) -> {
            if (has(read, key)) {
                compare(values, value, read.get(key));
            } else {
                boolean mustBeEqual = place.mustBeEqual() && definesEquals(key);
                refuseIf(
                        !keys.isGeneral() && (mustBeEqual || keys.type().isJavaLangObject()),
                        keys,
                        key,
                        key.toString());
            }
        });
    }

    private static boolean has(Map<?, ?> map, Object key) {
        try {
            return map.containsKey(key);
        } catch (ClassCastException e) {
            return false; // a sorted map whose keys have returned as text
        }
    }

    private void collections(Place place, Collection<?> all, Collection<?> read) {
        Place element = place.inner("[]", place.type().getContentType());
        boolean isOtherKind = all instanceof Set != read instanceof Set
                || (place.type().isJavaLangObject() && !(all instanceof List));
        boolean hasLostElements = all instanceof Set && read.size() < all.size() && !element.isGeneral();
        refuseIf(
                hasLostElements
                        || (isOtherKind && (place.mustBeEqual() || place.type().isJavaLangObject())),
                place,
                all,
                read);
        if (all instanceof List) {
            elements(element, new ArrayList<>(all), new ArrayList<>(read));
        } else {
            elements(element, byJson(all), byJson(read));
        }
    }

    private void elements(Place element, List<?> all, List<?> read) {
        if (all.size() != read.size()) {
            refuseIf(element.mustBeEqual() && !element.isGeneral(), element, all, read);
            return;
        }
        for (int i = 0; i < all.size(); i++) {
            compare(element, all.get(i), read.get(i));
        }
    }

    /** Sorts the elements of a collection without an order, so that each has the index of its counterpart. */
    private List<@Nullable Object> byJson(Collection<?> all) {
        record Element(String json, @Nullable Object value) {}
        List<Element> elements = new ArrayList<>();
        for (Object each : all) {
            try {
                elements.add(new Element(mapper.writeValueAsString(each), each));
            } catch (JsonProcessingException e) {
                throw new IllegalArgumentException("An element of a set cannot be written as JSON", e);
            }
        }
        elements.sort((a, b) -> a.json().compareTo(b.json()));
        List<@Nullable Object> sorted = new ArrayList<>();
        elements.forEach(each -> sorted.add(each.value()));
        return sorted;
    }

    private void properties(Place place, Object value, Object read) {
        JavaType type = place.type().getRawClass().isInstance(value)
                ? mapper.getTypeFactory().constructSpecializedType(place.type(), value.getClass(), true)
                : mapper.constructType(value.getClass());
        BeanShape shape = shapes.computeIfAbsent(type, each -> BeanShape.of(mapper, each));
        boolean mustBeEqual = place.mustBeEqual() && definesEquals(value);
        boolean isExplained = shape.hasOthers();
        for (BeanShape.Property property : shape.properties()) {
            AnnotatedMember accessor = property.accessor();
            Object part = accessor.getValue(value);
            Object readPart = accessor.getValue(read);
            isExplained |= !Objects.equals(part, readPart);
            boolean isVariable = (place.isVariable() || lacksArguments(type, accessor)) && property.hasVariable();
            String path = place.path() + "." + property.name();
            compare(new Place(path, accessor.getType(), isVariable, mustBeEqual), part, readPart);
        }
        refuseIf(mustBeEqual && !isExplained && !haveEqualFields(value, read), place, value, read);
    }

    /** Returns whether a type leaves the variables of a property open. A subclass may bind those that it inherits. */
    private static boolean lacksArguments(JavaType type, AnnotatedMember accessor) {
        if (type.getRawClass().getTypeParameters().length > 0) {
            return type.getBindings().isEmpty();
        }
        JavaType declaring = type.findSuperType(accessor.getDeclaringClass());
        return declaring == null || declaring.getBindings().isEmpty();
    }

    /** Returns whether nothing has changed. An entity that has no id yet is often equal only to itself. */
    private static boolean haveEqualFields(Object value, Object read) {
        try {
            for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())
                            && !(field.trySetAccessible() && Objects.deepEquals(field.get(value), field.get(read)))) {
                        return false;
                    }
                }
            }
            return true;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("The field was made accessible", e);
        }
    }

    private static boolean definesEquals(Object value) {
        try {
            return value.getClass().getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Every class has equals", e);
        }
    }

    private void refuseIf(boolean isChanged, Place place, @Nullable Object value, @Nullable Object read) {
        if (isChanged) {
            throw new IllegalArgumentException("A " + root.getName() + " would not return from its JSON unchanged: "
                    + place.path() + " is " + describe(value) + ", and would be read as " + describe(read)
                    + " that is not equal"
                    + ". Declare the exact type, and let Jackson write and read all that equals compares.");
        }
    }

    private static String describe(@Nullable Object value) {
        return value == null ? "null" : "a " + value.getClass().getName();
    }
}
