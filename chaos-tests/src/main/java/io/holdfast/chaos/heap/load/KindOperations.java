// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The waits of one kind of object, and its operations by the name of the facade's method, without {@code Async}. */
final class KindOperations {
    private final String kind;
    private final List<WaitKind> waits;
    private final Map<String, LoadOperation> operations = new LinkedHashMap<>();

    KindOperations(String kind, WaitKind... waits) {
        this.kind = kind;
        this.waits = List.of(waits);
    }

    KindOperations with(String method, LoadOperation operation) {
        if (operations.put(method, operation) != null) {
            throw new IllegalArgumentException(kind + "." + method + " is there twice");
        }
        return this;
    }

    List<WaitKind> waits() {
        return waits;
    }

    String kind() {
        return kind;
    }

    Map<String, LoadOperation> operations() {
        return operations;
    }

    /** Returns the names as they are printed: {@code kind.method}. */
    List<String> names() {
        return operations.keySet().stream().map(method -> kind + "." + method).toList();
    }
}
