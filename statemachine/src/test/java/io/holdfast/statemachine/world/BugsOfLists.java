// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of the tree of a list, and of the references of its elements. */
final class BugsOfLists {
    private BugsOfLists() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a leaf that is split drops an element",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT),
                        "list/ListTree.java",
                        "parts.add(all.subList(begin, i)); begin = i;",
                        "parts.add(all.subList(begin, i)); begin = bytes > 0 ? i + 1 : i;"),
                SeededBug.of(
                        "joined nodes have the counts of the first one",
                        Set.of(Invariant.SEMANTICS, Invariant.CONSISTENT_ROWS, Invariant.NO_FAULT),
                        "list/ListTree.java",
                        "return write(Math.max(first.getNode(), second.getNode()), both);",
                        """
                        write(Math.max(first.getNode(), second.getNode()), both);
                        return first.toBuilder().setNode(Math.max(first.getNode(), second.getNode())).build();
                        """),
                SeededBug.of(
                        "an empty node is not removed",
                        Set.of(Invariant.CONSISTENT_ROWS, Invariant.NOTHING_LEFT),
                        "list/ListTree.java",
                        "rows.delete(ListTables.LIST_NODES, nodes.key(number)); return List.of();",
                        "return List.of();"),
                SeededBug.of(
                        "the references of a replaced element are not released",
                        Set.of(Invariant.SEMANTICS, Invariant.NOTHING_LEFT),
                        "list/ListMachine.java",
                        "elements.replace(place, place + 1, value, value, List.of(previous));",
                        "elements.replace(place, place + 1, value, value, List.of());"),
                SeededBug.of(
                        "a repeated list counts its references once",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT),
                        "list/WholeListCommands.java",
                        "elements.insert(size, more);",
                        "elements.replace(size, size, more, List.of(), List.of());"));
    }
}
