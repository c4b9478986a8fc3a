// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.transaction;

import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/** The results of a committed transaction. It is safe for use by multiple threads. */
public interface TransactionResult {
    /** Returns true if all conditions were true, and false if the steps of {@code otherwise} have run. */
    boolean succeeded();

    /** Returns the revision of the transaction's last step that is not a read, or its own if it has no such step. */
    long revision();

    /**
     * Returns the result of a step; that of its last run if the branch has it more than once.
     *
     * @throws IllegalArgumentException if the step is not in the branch that has run
     * @throws io.holdfast.client.errors.DecodingException if the result cannot be decoded; the transaction has taken
     *     effect nevertheless
     */
    <T extends @Nullable Object> T get(Step<T> step);
}
