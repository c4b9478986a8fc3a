// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The supertypes of a class. Prints the types of inherited members as that class sees them. */
final class Hierarchy {
    private final Map<Class<?>, Type> types = new LinkedHashMap<>();
    private final Map<Type, Type> arguments = new HashMap<>();

    Hierarchy(Class<?> type) {
        visit(type);
    }

    private void visit(Type type) {
        Class<?> raw = erase(type);
        if (types.putIfAbsent(raw, type) != null) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                arguments.put(raw.getTypeParameters()[i], generic.getActualTypeArguments()[i]);
            }
        }
        parents(raw).forEach(this::visit);
    }

    static List<Type> parents(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .toList();
    }

    /** Returns the class itself, then its superclasses, then its interfaces. */
    List<Class<?>> classes() {
        return List.copyOf(types.keySet());
    }

    /** Prints a supertype with its arguments. */
    String printSupertype(Class<?> supertype) {
        return print(types.get(supertype));
    }

    Class<?> erase(Type type) {
        if (type instanceof ParameterizedType generic) {
            return erase(generic.getRawType());
        }
        if (type instanceof GenericArrayType array) {
            return erase(array.getGenericComponentType()).arrayType();
        }
        if (type instanceof TypeVariable<?> variable) {
            return erase(arguments.getOrDefault(variable, variable.getBounds()[0]));
        }
        return (Class<?>) type;
    }

    /** Prints a type. Variables have numbers, because their names may change: T0 of the class, M0 of a method. */
    String print(Type type) {
        if (type instanceof ParameterizedType generic) {
            return print(generic.getRawType()) + "<" + print(generic.getActualTypeArguments(), ", ") + ">";
        }
        if (type instanceof GenericArrayType array) {
            return print(array.getGenericComponentType()) + "[]";
        }
        if (type instanceof WildcardType wildcard) {
            return wildcard.getLowerBounds().length > 0
                    ? "? super " + print(wildcard.getLowerBounds()[0])
                    : "?" + bounds(wildcard.getUpperBounds());
        }
        if (type instanceof TypeVariable<?> variable) {
            return arguments.containsKey(variable)
                    ? print(arguments.get(variable))
                    : (variable.getGenericDeclaration() instanceof Class ? "T" : "M")
                            + List.of(variable.getGenericDeclaration().getTypeParameters())
                                    .indexOf(variable);
        }
        return type.getTypeName().replaceFirst("^java\\.lang\\.(?=[A-Z])", "");
    }

    String print(Type[] all, String separator) {
        return Stream.of(all).map(this::print).collect(joining(separator));
    }

    /** Prints the declaration of type variables, with a leading space. */
    String declare(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(variable -> print(variable) + bounds(variable.getBounds()))
                        .collect(joining(", ", " <", ">"));
    }

    private String bounds(Type[] bounds) {
        return List.of(bounds).equals(List.of(Object.class)) ? "" : " extends " + print(bounds, " & ");
    }
}
