// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The properties of a class that Jackson writes and reads. A class with its own serializer has none.
 *
 * @param hasOthers whether the class has further parts that need not return, because it excludes them on purpose, or
 *     that are not properties
 */
record BeanShape(List<Property> properties, boolean hasOthers) {
    record Property(String name, AnnotatedMember accessor) {
        /** Returns whether the declaration of the property names a type variable. */
        boolean hasVariable() {
            return BeanShape.hasVariable(
                    accessor.getMember() instanceof Method getter
                            ? getter.getGenericReturnType()
                            : ((Field) accessor.getMember()).getGenericType());
        }
    }

    static BeanShape of(JsonMapper mapper, JavaType type) {
        try {
            return mapper.getSerializerProviderInstance().findValueSerializer(type) instanceof BeanSerializerBase bean
                    ? of(mapper, type, bean)
                    : new BeanShape(List.of(), false);
        } catch (JsonMappingException e) {
            return new BeanShape(List.of(), false); // only a serializer that a property names can write the class
        }
    }

    private static BeanShape of(JsonMapper mapper, JavaType type, BeanSerializerBase serializer) {
        BeanDescription reading = mapper.getDeserializationConfig().introspect(type);
        Set<String> readable = new HashSet<>();
        Set<String> computed = new HashSet<>();
        for (BeanPropertyDefinition property : reading.findProperties()) {
            readable.add(property.getName());
            if (!property.couldDeserialize()) {
                computed.add(property.getName());
            }
        }
        Set<String> excluded = new HashSet<>(reading.getIgnoredPropertyNames());
        excluded.addAll(mapper.getDeserializationConfig()
                .getAnnotationIntrospector()
                .findPropertyIgnoralByName(mapper.getDeserializationConfig(), reading.getClassInfo())
                .getIgnored());
        List<Property> properties = new ArrayList<>();
        serializer.properties().forEachRemaining(each -> {
            if (each instanceof BeanPropertyWriter written
                    && !written.isVirtual()
                    && readable.remove(written.getName())
                    && !excluded.contains(written.getName())) {
                properties.add(new Property(written.getName(), written.getMember()));
            }
        });
        boolean hasOthers = !excluded.isEmpty()
                || !readable.isEmpty()
                || reading.findAnySetterAccessor() != null
                || hasTransientField(type.getRawClass());
        if (hasOthers) { // a getter may compute its result from a part that does not return
            properties.removeIf(property -> computed.contains(property.name()));
        }
        return new BeanShape(List.copyOf(properties), hasOthers);
    }

    private static boolean hasTransientField(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(field -> Modifier.isTransient(field.getModifiers()))
                || (type.getSuperclass() != null && hasTransientField(type.getSuperclass()));
    }

    private static boolean hasVariable(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Arrays.stream(generic.getActualTypeArguments()).anyMatch(BeanShape::hasVariable);
        }
        return type instanceof GenericArrayType array
                ? hasVariable(array.getGenericComponentType())
                : type instanceof TypeVariable<?>;
    }
}
