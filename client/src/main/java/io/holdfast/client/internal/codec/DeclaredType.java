// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Java type in which the type variables are replaced by their arguments, as far as they are known.
 *
 * @param raw the class; the wrapper of a primitive type
 * @param arguments the type arguments, or the component of an array; empty for a raw type
 */
record DeclaredType(Class<?> raw, List<DeclaredType> arguments, Origin origin) {
    /** A type about which nothing is known. */
    static final DeclaredType UNKNOWN = new DeclaredType(Object.class, List.of(), Origin.BOUND);

    /**
     * Maximum nesting of a type that replaces a type variable; a deeper one counts as unknown. The types of a record
     * such as {@code Nest<T>(Nest<Map<T, T>> next)} would otherwise double with each level of a value.
     */
    private static final int MAX_ARGUMENT_DEPTH = 8;

    /** The source of the type, which decides the encoded form. */
    enum Origin {
        /** The declaration names the type. */
        NAMED,
        /** The declaration has a type variable or a wildcard, which stands for this type. */
        ARGUMENT,
        /** The declaration has a type variable or a wildcard, of which only this bound is known. */
        BOUND
    }

    static DeclaredType of(Type type) {
        return of(type, Map.of());
    }

    private static DeclaredType of(Type type, Map<Type, DeclaredType> variables) {
        if (type instanceof Class<?> plain) {
            Class<?> boxed = MethodType.methodType(plain).wrap().returnType();
            return plain.isArray()
                    ? new DeclaredType(plain, List.of(of(plain.getComponentType())), Origin.NAMED)
                    : new DeclaredType(FormerTypes.current(boxed), List.of(), Origin.NAMED);
        }
        if (type instanceof ParameterizedType generic) {
            List<DeclaredType> arguments = Arrays.stream(generic.getActualTypeArguments())
                    .map(each -> of(each, variables))
                    .toList();
            return new DeclaredType(FormerTypes.current(erasure(generic)), arguments, Origin.NAMED);
        }
        if (type instanceof GenericArrayType array) {
            DeclaredType component = of(array.getGenericComponentType(), variables);
            return new DeclaredType(component.raw.arrayType(), List.of(component), Origin.ARGUMENT);
        }
        if (type instanceof WildcardType wildcard) {
            return of(wildcard.getUpperBounds()[0], variables).asArgument();
        }
        DeclaredType argument = variables.get(type);
        Class<?> bound = erasure(type);
        return argument != null && bound.isAssignableFrom(argument.raw) && argument.depth() <= MAX_ARGUMENT_DEPTH
                ? argument.asArgument()
                : new DeclaredType(bound, List.of(), Origin.BOUND);
    }

    private int depth() {
        return 1 + arguments.stream().mapToInt(DeclaredType::depth).max().orElse(0);
    }

    private static Class<?> erasure(Type type) {
        if (type instanceof ParameterizedType generic) {
            return erasure(generic.getRawType());
        }
        if (type instanceof TypeVariable<?> variable) {
            return erasure(variable.getBounds()[0]);
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }

    /**
     * Returns an object that is equal for equal types. The {@code equals} of a record would keep the class loader of an
     * application that was stopped.
     */
    Object key() {
        return arguments.isEmpty() && origin == Origin.NAMED
                ? raw
                : List.of(raw, origin, arguments.stream().map(DeclaredType::key).toList());
    }

    DeclaredType asArgument() {
        return origin == Origin.NAMED ? new DeclaredType(raw, arguments, Origin.ARGUMENT) : this;
    }

    DeclaredType argument(int index) {
        return index < arguments.size() ? arguments.get(index) : UNKNOWN;
    }

    /** Returns a type that a member of this class declares, for example that of a record component. */
    DeclaredType member(Type declared) {
        Map<Type, DeclaredType> variables = new HashMap<>();
        TypeVariable<?>[] parameters = raw.getTypeParameters();
        for (int i = 0; i < parameters.length; i++) {
            variables.put(parameters[i], argument(i));
        }
        return of(declared, variables);
    }

    /**
     * Returns the type of a value of a class that is declared with this type. The arguments are known for the same
     * class, and for a direct subclass that passes them on.
     */
    DeclaredType subtype(Class<?> subclass) {
        if (subclass == raw) {
            return new DeclaredType(raw, arguments, Origin.NAMED);
        }
        if (arguments.isEmpty() || subclass.getTypeParameters().length == 0) {
            return of(subclass);
        }
        List<Type> passed = Stream.concat(
                        Stream.ofNullable(subclass.getGenericSuperclass()), Stream.of(subclass.getGenericInterfaces()))
                .filter(each -> each instanceof ParameterizedType && erasure(each) == raw)
                .flatMap(each -> Stream.of(((ParameterizedType) each).getActualTypeArguments()))
                .toList();
        List<DeclaredType> known = new ArrayList<>();
        for (TypeVariable<?> parameter : subclass.getTypeParameters()) {
            known.add(passed.contains(parameter) ? argument(passed.indexOf(parameter)) : UNKNOWN);
        }
        return new DeclaredType(subclass, known, Origin.NAMED);
    }
}
