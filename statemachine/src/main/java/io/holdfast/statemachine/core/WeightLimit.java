// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.values.ValueWeight;
import org.jspecify.annotations.Nullable;

/**
 * Sums the weight of the stored values that one command changes. A command of a few bytes can name thousands of large
 * values. The limit does not apply to one value with less than a page of others, as one receive returns them.
 */
public final class WeightLimit {
    private final boolean isEnforced;
    private long weight;
    private long heaviest;
    private int values;

    public WeightLimit(EntryContext context) {
        this.isEnforced = context.version() >= ClusterVersions.VALUE_WEIGHTS;
    }

    /** Adds a value, and returns the refusal of the command; null if the values are within the limit. */
    public @Nullable CommandOutcome add(Value value) {
        long added = ValueWeight.moved(value);
        weight += added;
        heaviest = Math.max(heaviest, added);
        values++;
        if (!isEnforced || weight - heaviest < Limits.PAGE_BYTES || weight <= Limits.WEIGHT_PER_COMMAND) {
            return null;
        }
        return CommandOutcome.exhausted(
                "weight-per-command",
                "The first " + values + " stored values that the command changes weigh " + weight
                        + " bytes; the limit is " + Limits.WEIGHT_PER_COMMAND
                        + ". Nothing was changed. Send several commands.");
    }
}
