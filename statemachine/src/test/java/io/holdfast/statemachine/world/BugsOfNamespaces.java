// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of namespaces and their attributes. */
final class BugsOfNamespaces {
    private BugsOfNamespaces() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a deleted attribute is still counted",
                        Invariant.SEMANTICS,
                        "namespace/NamespaceEditor.java",
                        "resize(-1);",
                        ""),
                SeededBug.of(
                        "the references of a replaced attribute are not released",
                        Set.of(Invariant.SEMANTICS, Invariant.NOTHING_LEFT),
                        "namespace/NamespaceEditor.java",
                        "key(name), row); release(context, previous); }",
                        "key(name), row); }"),
                SeededBug.of(
                        "the attributes of a deleted namespace are not swept",
                        Set.of(Invariant.SEMANTICS, Invariant.NOTHING_LEFT),
                        "namespace/NamespaceMachine.java",
                        "attributes(context, object).abandon();",
                        ""),
                SeededBug.of(
                        "the garbage collector does not trace namespaces",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS, Invariant.GARBAGE),
                        "namespace/NamespaceMachine.java",
                        "return ReferencePage.of(view, NamespaceTables.NAMESPACE_ATTRIBUTES, all, from, limit, row -> ValueRules.references(row.getValue()));",
                        "return ReferencePage.EMPTY;"),
                SeededBug.of(
                        "an attribute may have a name that is reserved for clients",
                        Invariant.SEMANTICS,
                        "namespace/AttributeNames.java",
                        "if (name.startsWith(\"_\")) {",
                        "if (false) {"));
    }
}
