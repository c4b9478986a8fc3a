// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import java.util.Locale;

/** Result of a checker or of a run, from the best to the worst. */
public enum Verdict {
    /** The rule held. */
    VALID(0),
    /** The history is too complex for a checker, or the run has no evidence of a fault or of a workload. */
    UNKNOWN(3),
    /** The rule was broken. */
    VIOLATION(1);

    private final int exitCode;

    Verdict(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }

    /** Returns the worse of two verdicts. */
    public Verdict and(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
