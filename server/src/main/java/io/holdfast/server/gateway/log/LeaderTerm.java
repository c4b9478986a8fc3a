// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.server.gateway.lease.SessionLeases;
import io.holdfast.server.raft.ReplicatedLog;
import io.holdfast.statemachine.Kernel;

/** State of one term in which this node leads. */
public record LeaderTerm(
        long term, Kernel kernel, ReplicatedLog log, LogClock clock, SessionLeases leases, EntryPace pace) {}
