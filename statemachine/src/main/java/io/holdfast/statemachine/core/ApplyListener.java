// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.statemachine.log.LogItem;

/**
 * Observes the state while an entry is applied. The leader answers queries with it, each at its own position in the
 * order of the log.
 */
@FunctionalInterface
public interface ApplyListener {
    /** Listener that does nothing. */
    ApplyListener NONE = (position, context) -> {};

    /** Called when the entry is committed, before any of its items is applied. */
    default void onCommitted() {}

    /** Called when an item of the entry is applied, with the units of work that it took. */
    default void onItem(LogItem item, long work) {}

    /**
     * Called at each position of the entry: the items before {@code position} are applied, the item at {@code
     * position}, if there is one, is not.
     */
    void onPosition(int position, ReadContext context);
}
