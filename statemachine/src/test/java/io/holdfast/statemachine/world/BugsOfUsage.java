// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;

/** Bugs in the count of usage. */
final class BugsOfUsage {
    private BugsOfUsage() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "usage omits taken items that may return",
                        Invariant.USAGE,
                        "store/KernelUsage.java",
                        "inTransit(outcome.getDone())",
                        "0"),
                SeededBug.of(
                        "usage keeps the contents of a cleared object",
                        Invariant.USAGE,
                        "usage/UsageBooking.java",
                        "close(Tables.CHARGES.key(number, part), 0);",
                        ""),
                SeededBug.of(
                        "usage of a nested object stays under its former name",
                        Invariant.USAGE,
                        "usage/UsageGroups.java",
                        "names.accept(own.row().getName(), usage(own.row()).negated());",
                        ""));
    }
}
