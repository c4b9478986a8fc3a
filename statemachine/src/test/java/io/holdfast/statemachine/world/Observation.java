// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import org.jspecify.annotations.Nullable;

/**
 * Answer to a query of one value, as a condition of a transaction sees it.
 *
 * @param value null if it is absent, or if the query is refused
 * @param refusal null if the query is answered
 */
public record Observation(@Nullable Value value, @Nullable RefusalCode refusal) {
    public static Observation of(@Nullable Value value) {
        return new Observation(value, null);
    }

    public static Observation of(long number) {
        return of(Value.newBuilder().setInteger(number).build());
    }

    public static Observation of(boolean truth) {
        return of(Value.newBuilder().setBoolean(truth).build());
    }

    public static Observation refused(RefusalCode code) {
        return new Observation(null, code);
    }
}
