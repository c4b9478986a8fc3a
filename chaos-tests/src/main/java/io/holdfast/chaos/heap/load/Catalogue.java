// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.ObjectFactory;
import io.holdfast.client.object.SharedObject;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Every operation of every kind of object. A test compares it with the client's public methods. */
public final class Catalogue {
    private static final List<KindOperations> KINDS = Stream.concat(
                    facades().stream().map(Catalogue::operationsOf), Stream.of(ObjectOperations.all()))
            .toList();

    private Catalogue() {}

    /** Returns the interfaces of all kinds, such as {@code SharedEvent}, in the order of their names. */
    static List<Class<?>> facades() {
        return Stream.of(ObjectFactory.class.getMethods())
                .<Class<?>>map(Method::getReturnType)
                .filter(SharedObject.class::isAssignableFrom)
                .distinct()
                .sorted(Comparator.comparing(Class::getSimpleName))
                .toList();
    }

    /** Finds the operations of a kind by the name of their class, such as {@code EventOperations}. */
    static KindOperations operationsOf(Class<?> facade) {
        String name =
                facade.getSimpleName().replaceFirst("^Shared", Catalogue.class.getPackageName() + ".") + "Operations";
        try {
            return (KindOperations) Class.forName(name).getDeclaredMethod("all").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(facade.getSimpleName() + " needs the method " + name + ".all()", e);
        }
    }

    /** Returns the ways to wait of all kinds. */
    public static List<WaitKind> waits() {
        return KINDS.stream().flatMap(kind -> kind.waits().stream()).toList();
    }

    /** Returns all operations, by {@code kind.method}. */
    static Map<String, LoadOperation> operations() {
        Map<String, LoadOperation> all = new LinkedHashMap<>();
        KINDS.forEach(kind ->
                kind.operations().forEach((method, operation) -> all.put(kind.kind() + "." + method, operation)));
        return all;
    }

    /** Returns the names of all operations, {@code kind.method}, kind by kind. */
    public static List<String> names() {
        return List.copyOf(operations().keySet());
    }
}
