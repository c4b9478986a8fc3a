// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of elections. */
final class BugsOfElections {
    private BugsOfElections() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a leader resigns or proclaims with the token of an earlier term",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "lock/ElectionMachine.java",
                        "&& row.getToken() == token;",
                        ";"),
                SeededBug.of(
                        "the value of a leader outlives its term",
                        Set.of(Invariant.SEMANTICS),
                        "lock/ElectionMachine.java",
                        ".clearProclaimed()",
                        ""),
                SeededBug.of(
                        "a leader is not told of the end of its term",
                        Set.of(Invariant.NO_LOST_WAKE_UP),
                        "lock/ElectionMachine.java",
                        "if (leader != null) {",
                        "if (false) {"));
    }
}
