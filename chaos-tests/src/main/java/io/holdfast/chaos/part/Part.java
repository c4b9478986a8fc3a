// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.part;

import java.util.Locale;

/** Workload, fault or checker. Each is one class with a constructor without parameters, which {@link Parts} finds. */
public interface Part {

    /** Returns the name for the command line: {@code KillLeaderFault} has the name {@code kill-leader}. */
    default String name() {
        return getClass()
                .getSimpleName()
                .replaceFirst("(Workload|Fault|Checker)$", "")
                .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }

    /** Returns one sentence for {@code --list} and for the report. */
    String description();
}
