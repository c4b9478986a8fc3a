// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.ObjectRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides on which bases one container passes its rights to the anonymous objects that it stores. */
public interface Sharer {
    /** Makes the container a home of each object. It applies without authentication, and in earlier versions. */
    Sharer UNCONDITIONAL = (object, row) -> List.of();

    /**
     * Returns the bases for an object; null if its containers stay as they are.
     *
     * @param row the row of the object, whose origin this method may change
     */
    @Nullable
    List<Basis> share(long object, ObjectRow.Builder row);
}
