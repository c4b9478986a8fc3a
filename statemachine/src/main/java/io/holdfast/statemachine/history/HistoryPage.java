// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import io.holdfast.protocol.v1.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Next events of a watch.
 *
 * @param batches all selected events up to {@code through}; may be empty even if later events are left
 * @param through the next position of the watch, never below the previous one. If it is below the revision of the
 *     state, more is left to read.
 * @param ended why the watch cannot continue; null if it can. Then there are no batches.
 */
public record HistoryPage(
        List<Batch> batches, long through, @Nullable Refusal ended) {}
