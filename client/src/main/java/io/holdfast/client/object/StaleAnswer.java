// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.object;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The result of a stale read, which any node answers from its own state.
 *
 * @param value the result, as the linearizable method returns it
 * @param age upper bound on the staleness of the value: the node had applied everything that the cluster had confirmed
 *     that long ago. The age stays small while the node keeps up, even if nothing is written. It grows if the node is
 *     partitioned from the majority or applies too slowly
 * @param appliedIndex the log index of the state that was read. It never decreases on the same node
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record StaleAnswer<T extends @Nullable Object>(T value, Duration age, long appliedIndex)
        implements io.holdfast.client.StaleAnswer<T> {}
