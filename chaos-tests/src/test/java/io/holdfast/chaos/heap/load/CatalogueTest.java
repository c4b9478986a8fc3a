// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.ratelimiter.SharedRateLimiter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the heap run calls every method of every facade. */
class CatalogueTest {
    /** Methods that send nothing to the cluster, or the command of another method under a name of the JDK. */
    private static final Map<String, Set<String>> LEFT_OUT = Map.ofEntries(
            Map.entry(
                    "",
                    Set.of(
                            "id",
                            "clusterId",
                            "name",
                            "toString",
                            "hashCode",
                            "equals",
                            "guardedBy",
                            "typecode",
                            "options",
                            "isFair")),
            Map.entry("rlock", Set.of("getHoldCount", "token")), // by isHeldByCurrentThread
            Map.entry("lock", Set.of("conditionOf", "hasWaiters", "getWaitQueueLength")), // by the condition's
            Map.entry("condition", Set.of("lock")),
            Map.entry("barrier", Set.of("getParties")),
            Map.entry("array", Set.of("length", "asInts", "asDoubles", "asText")),
            Map.entry("queue", Set.of("add", "containsAll", "removeAll", "retainAll")), // by offer and iterator
            Map.entry("list", Set.of("containsAll", "isEmpty", "subList")));

    private static final String FACADES = "io.holdfast.chaos.heap.load.Catalogue#facades";

    @ParameterizedTest
    @MethodSource(FACADES)
    void facadeThatWaits_hasAWaitKind(Class<?> facade) {
        boolean waits = facade != SharedRateLimiter.class // it waits in the client
                && Arrays.stream(facade.getMethods())
                        .anyMatch(method -> List.of(method.getExceptionTypes()).contains(InterruptedException.class));

        assertThat(!Catalogue.operationsOf(facade).waits().isEmpty())
                .as("the operations of %s have a WaitKind", facade.getSimpleName())
                .isEqualTo(waits);
    }

    @ParameterizedTest
    @MethodSource(FACADES)
    void everyMethodOfAFacade_isAnOperationOfItsKind(Class<?> facade) {
        KindOperations there = Catalogue.operationsOf(facade);
        String kind = there.kind();
        Set<String> missing = methods(facade);
        missing.removeAll(there.operations().keySet());
        missing.removeAll(LEFT_OUT.getOrDefault("", Set.of()));
        missing.removeAll(LEFT_OUT.getOrDefault(kind.equals("rlock") ? "lock" : kind, Set.of()));
        missing.removeAll(LEFT_OUT.getOrDefault(kind, Set.of()));

        assertThat(missing)
                .as("methods of %s that the heap run never calls", facade.getSimpleName())
                .isEmpty();
    }

    private static Set<String> methods(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()) || isOurs(method))
                .filter(method -> !method.isAnnotationPresent(Deprecated.class)) // they only call other methods
                .map(Method::getName)
                .map(name -> name.endsWith("Async") ? name.substring(0, name.length() - "Async".length()) : name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOurs(Method method) {
        return method.getDeclaringClass().getName().startsWith("io.holdfast.") && !method.isSynthetic();
    }
}
