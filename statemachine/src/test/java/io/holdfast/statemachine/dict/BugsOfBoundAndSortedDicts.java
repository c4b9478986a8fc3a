// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of entries that end with their session, and of sorted dicts. */
final class BugsOfBoundAndSortedDicts {
    private BugsOfBoundAndSortedDicts() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "bound or sorted: a bound entry outlives its session",
                        Set.of(Invariant.SEMANTICS, Invariant.CONSISTENT_ROWS),
                        "dict/DictMachine.java",
                        "entries.removeBound(session);",
                        "true;"),
                SeededBug.of(
                        "bound or sorted: a write keeps the binding of the replaced entry",
                        Set.of(Invariant.SEMANTICS, Invariant.CONSISTENT_ROWS),
                        "dict/DictEditor.java",
                        "entryKey(key), entry); unbind(previous);",
                        "entryKey(key), entry);"),
                SeededBug.of(
                        "bound or sorted: a session removes the bound entry of another one",
                        Set.of(Invariant.SEMANTICS),
                        "dict/DictMachine.java",
                        "entry.getSession() == session.value() &&",
                        "entry.getSession() != 0 &&"),
                SeededBug.of(
                        "bound or sorted: the bindings of a cleared dict are not swept",
                        Set.of(Invariant.NOTHING_LEFT),
                        "dict/DictEditor.java",
                        "if (dict.getBound() > 0) {",
                        "if (false) {"),
                SeededBug.of(
                        "bound or sorted: a range includes its upper bound",
                        Set.of(Invariant.SEMANTICS),
                        "dict/SortedKeys.java",
                        "rowKey(dict, range.getTo()))",
                        "rowKey(dict, range.getTo()).next())"),
                SeededBug.of(
                        "bound or sorted: the range of all keys ends before a long key",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT),
                        "dict/SortedKeys.java",
                        "cut.afterPrefix() :",
                        "cut.next() :"));
    }
}
