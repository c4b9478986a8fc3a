// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of dicts: keys, references, the order of insertion and expiry. */
final class BugsOfDicts {
    private BugsOfDicts() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a dict distinguishes keys that are maps with different orders",
                        Invariant.SEMANTICS,
                        "values/ValueRules.java",
                        "return canonical(Hints.withoutInKey(key)).toByteArray();",
                        "return key.toByteArray();"),
                SeededBug.of(
                        "a remove from a dict ignores the expected value",
                        Invariant.SEMANTICS,
                        "dict/DictMachine.java",
                        """
                        (command.hasExpected()
                        && !ValueRules.matches(previous.getValue(), command.getExpected(), command.getExact()))) {
                            return reply(previous, false);
                        }
                        entries.remove(
                        """,
                        "false) { return reply(previous, false); } entries.remove("),
                SeededBug.of(
                        "a reference is counted twice",
                        Set.of(Invariant.SEMANTICS, Invariant.NOTHING_LEFT),
                        "dict/DictEditor.java",
                        "context.references().retainAll(value);",
                        """
                        context.references().retainAll(value);
                        context.references().retainAll(value);
                        """),
                SeededBug.of(
                        "a reference is not released when its entry is overwritten",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                        "dict/DictEditor.java",
                        "releaseLater(previous); }",
                        "}"),
                SeededBug.of(
                        "an entry that only overwrites a value has no event",
                        Invariant.EVENTS,
                        "dict/DictEditor.java",
                        "context.events().put(object, key, value);",
                        "if (previous == null) context.events().put(object, key, value);"),
                SeededBug.of(
                        "popitem ignores the order",
                        Invariant.SEMANTICS,
                        "dict/DictEditor.java",
                        "context.rows().last(DictTables.DICT_ORDER, from, to);",
                        "context.rows().scan(DictTables.DICT_ORDER, from, to, 1).get(0);"),
                SeededBug.of(
                        "popitem finds only the entry that was inserted last",
                        Set.of(Invariant.NO_FAULT, Invariant.SEMANTICS),
                        "dict/DictEditor.java",
                        "Key from = DictTables.DICT_ORDER.key(dict.getContents()); Key to",
                        "Key from = DictTables.DICT_ORDER.key(dict.getContents(), dict.getLastOrder()); Key to"),
                SeededBug.of(
                        "the time to live of a replaced entry still applies",
                        Set.of(Invariant.NO_FAULT, Invariant.SEMANTICS),
                        "dict/DictEditor.java",
                        "removeExpiry(previous); releaseLater(previous); }",
                        "releaseLater(previous); }"),
                SeededBug.of(
                        "the references of an expired entry are not released",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                        "dict/DictMachine.java",
                        "entries.expire(); entries.releaseReferences();",
                        "entries.expire();"),
                SeededBug.of(
                        "the timer of a dict is not armed for later deadlines",
                        Invariant.TIMERS,
                        "dict/DictEditor.java",
                        "arm(Math.max(deadline, context.now() + 1));",
                        ""),
                SeededBug.of(
                        "the timer of a cleared dict is not disarmed",
                        Set.of(Invariant.TIMERS, Invariant.NO_FAULT),
                        "dict/DictEditor.java",
                        "context.sweeps().add(Contents.DICT, dict.getContents()); arm(0);",
                        "context.sweeps().add(Contents.DICT, dict.getContents());"),
                SeededBug.of(
                        "a refused update leaves the entries before the invalid one",
                        Invariant.SEMANTICS,
                        "dict/DictMachine.java",
                        """
                            return refusal;
                            }
                        }
                        EntryContext.Savepoint before = context.savepoint();
                        WeightLimit replaced = new WeightLimit(context);
                        for (MapEntry entry : command.getEntriesList()) {
                        """,
                        "return refusal; } var before = context.savepoint(); var replaced = new WeightLimit(context);"),
                SeededBug.of(
                        "the contents of a deleted dict are not swept",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                        "dict/DictMachine.java",
                        "entries.abandon();",
                        ""));
    }
}
