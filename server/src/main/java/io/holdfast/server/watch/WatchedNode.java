// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.history.HistoryPage;
import java.util.Optional;
import java.util.OptionalLong;

/** Node that serves watches. Safe for any thread. Only {@link #history} may block. */
public interface WatchedNode {
    /** Returns the id of the cluster; empty if it has none. */
    String cluster();

    /** Returns the access rules of the applied state. */
    Policy policy();

    /** Returns an upper bound on the staleness of the applied state; empty if the node has never caught up. */
    OptionalLong stalenessNanos();

    /** Reads the next events of a feed from the store. Returns empty while a snapshot is being installed. */
    Optional<HistoryPage> history(Feed feed, long after, int maxBytes);
}
