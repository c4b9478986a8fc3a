// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.HistoryState;
import java.util.List;

/** Receives the events of the state on any node. Its calls do not overlap, and must neither block nor throw. */
public interface StateListener {
    /** Listener that ignores all calls. */
    StateListener NONE = new StateListener() {};

    /** Receives a state from a snapshot. The listener has missed the events before it. */
    default void loaded(HistoryState state) {}

    /** Receives the state after an entry, and the events of that entry, before any client has its results. */
    default void applied(HistoryState state, List<Batch> batches) {}
}
