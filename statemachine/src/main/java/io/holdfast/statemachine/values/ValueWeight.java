// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.values;

import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.Value;

/**
 * Computes the weight of values: the number of plain bytes that a node reads in about the same time. A node creates an
 * object for each part of a value, and changes a row for each reference.
 *
 * <p>The weight decides the outcomes of commands, so another formula needs a new cluster version.
 */
public final class ValueWeight {
    /** Weight of a part, in addition to its bytes. */
    public static final int PART = 64;

    private static final int REFERENCE = 2_048;

    private ValueWeight() {}

    /** Returns the weight of a value that a query reads, in bytes. */
    public static long read(Value value) {
        return value.getSerializedSize() + (long) PART * ValueParts.of(value);
    }

    /** Returns the weight of a value that a command removes or moves, in bytes. */
    public static long moved(Value value) {
        return read(value) + (long) REFERENCE * ValueRules.references(value).size();
    }
}
