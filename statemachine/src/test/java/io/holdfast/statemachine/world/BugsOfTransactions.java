// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.statemachine.access.TransactionRightsWorld;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Bugs in transactions. */
final class BugsOfTransactions {
    /** Invariants that report a state which differs from that of the model. */
    private static final Set<Invariant> OTHER_STATE = Set.of(
            Invariant.ATOMIC,
            Invariant.SEMANTICS,
            Invariant.CONSISTENT_ROWS,
            Invariant.PERMITS_CONSERVED,
            Invariant.ITEMS_CONSERVED);

    private BugsOfTransactions() {}

    static List<SeededBug> all() {
        return Stream.concat(ofSteps().stream(), ofRights().stream()).toList();
    }

    private static List<SeededBug> ofSteps() {
        return List.of(
                SeededBug.of(
                        "a refused transaction is half applied",
                        OTHER_STATE,
                        "core/Transactions.java",
                        "context.rollback(before);",
                        ""),
                SeededBug.of(
                        "an undone transaction wakes a waiter",
                        Invariant.ATOMIC,
                        "core/Transactions.java",
                        "context.rollback(before);",
                        "serve(); context.rows().rollback(mark);",
                        "long limitOfItem =",
                        "int mark = context.rows().mark(); long limitOfItem ="),
                SeededBug.of(
                        "a step of a transaction serves waiters",
                        Set.of(Invariant.SEMANTICS, Invariant.ATOMIC),
                        "core/Transactions.java",
                        "return !isRunning;",
                        "return true;"),
                SeededBug.of(
                        "a transaction leaves its waiters unserved",
                        Invariant.NO_LOST_WAKE_UP,
                        "core/Transactions.java",
                        "unserved.add(object.value());",
                        ""),
                SeededBug.of(
                        "the steps of a transaction share a revision",
                        Invariant.SEMANTICS,
                        "core/Transactions.java",
                        "long revision = context.nextRevision();",
                        "long revision = context.revision();"),
                SeededBug.of(
                        "a transaction goes on after a step has timed out",
                        Invariant.ATOMIC,
                        "core/Transactions.java",
                        " || done.reply().hasTimedOut()",
                        ""),
                SeededBug.of(
                        "the last condition of a transaction decides alone",
                        Invariant.SEMANTICS,
                        "core/Transactions.java",
                        " && reply.getSucceeded(); i++",
                        "; i++"),
                SeededBug.of(
                        "a write to an entry keeps its revision",
                        Invariant.SEMANTICS,
                        "dict/DictEditor.java",
                        "context.version() >= ClusterVersions.TRANSACTIONS ? context.revision() : 0",
                        "previous == null ? context.revision() : previous.getRevision()"));
    }

    private static List<SeededBug> ofRights() {
        return List.of(
                SeededBug.of(
                                "a condition of a transaction needs no right",
                                Invariant.RIGHTS,
                                "TransactionCalls.java",
                                "calls.use(kinds.describe(condition.getComparison().getQuery()))",
                                "kinds.describe(condition.getComparison().getQuery())")
                        .in(TransactionRightsWorld.class),
                SeededBug.of(
                                "a read in a transaction needs no right",
                                Invariant.RIGHTS,
                                "TransactionCalls.java",
                                "use(kinds.describe(step.getQuery()))",
                                "kinds.describe(step.getQuery())")
                        .in(TransactionRightsWorld.class),
                SeededBug.of(
                                "a release in a transaction needs no right",
                                Invariant.RIGHTS,
                                "core/Transactions.java",
                                "context.access().beginStep(command, call);",
                                "null;")
                        .in(TransactionRightsWorld.class));
    }
}
