// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.part.Part;

/**
 * One rule that every history must obey. A checker must accept any prefix of a valid history, because it also runs
 * while the history grows.
 */
public interface Checker extends Part {

    /** Checks the rule, and adds the results to the findings. */
    void check(History history, Findings findings);
}
