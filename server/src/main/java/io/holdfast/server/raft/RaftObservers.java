// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.metrics.ApplyMetrics;

/** Parts of a node to which Raft reports. */
public record RaftObservers(
        FatalErrorHandler fatalErrors, LeadershipListener leadership, StateListener state, ApplyMetrics metrics) {}
