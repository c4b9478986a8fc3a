// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.server.access.NodePolicy;
import io.holdfast.server.watch.WatchedNode;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.history.HistoryPage;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.Optional;
import java.util.OptionalLong;

/** State of this node for its watches. */
record WatchedView(DataFolder folder, NodePolicy policies, RaftSlot raft) implements WatchedNode {
    @Override
    public String cluster() {
        return folder.cluster();
    }

    @Override
    public Policy policy() {
        return policies.get();
    }

    @Override
    public OptionalLong stalenessNanos() {
        return raft.get().map(started -> started.staleness().nanos()).orElse(OptionalLong.empty());
    }

    @Override
    public Optional<HistoryPage> history(Feed feed, long after, int maxBytes) {
        return raft.read(state -> state.history(new WatchFilter(feed, ""), after, maxBytes));
    }
}
