// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Operations of a run. All lists are in the order of the invocations. Immutable. */
public final class History {

    private final List<Operation> operations;
    private final Map<String, List<Operation>> byKey;

    public History(Collection<Operation> operations) {
        this.operations = operations.stream()
                .sorted(Comparator.comparingLong(Operation::start))
                .toList();
        this.byKey = this.operations.stream()
                .collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toUnmodifiableList()));
    }

    /** Returns all operations and notes. */
    public List<Operation> operations() {
        return operations;
    }

    /** Returns the calls of clients, without notes. */
    public List<Operation> calls() {
        return operations.stream()
                .filter(each -> each.type() != RecordType.NOTE && !each.key().startsWith("run/"))
                .toList();
    }

    /** Returns the operations and notes with a key. */
    public List<Operation> of(String key) {
        return byKey.getOrDefault(key, List.of());
    }

    /** Returns the operations and notes of each object of these workloads. */
    public List<List<Operation>> objects(String... workloads) {
        return byKey.values().stream()
                .filter(each -> List.of(workloads).contains(each.get(0).workload()))
                .toList();
    }

    /** Returns the time of the last record. */
    public long end() {
        return operations.stream().mapToLong(Operation::end).max().orElse(0);
    }
}
