// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.server.audit.AuditLog;
import java.util.function.LongSupplier;

/**
 * Parts of a node that all its watches use.
 *
 * @param stalenessLimitNanos the staleness above which the node serves no watches
 */
record WatchContext(
        WatchedNode node,
        RecentBatches recent,
        HistoryPages history,
        WatchLimits limits,
        WatchMetrics metrics,
        AuditLog audit,
        long stalenessLimitNanos,
        LongSupplier nanoTime) {}
