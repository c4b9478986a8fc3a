// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.protocol.v1.WatchEvent;
import java.util.List;
import java.util.OptionalLong;

/**
 * A batch of encoded events, or a report of progress.
 *
 * @param events empty for progress
 * @param revision the position of the watch after the batch
 * @param bytes the size with which the batch counts in its buffer
 * @param currentAt estimate of the last {@link System#nanoTime} at which no later change existed, if there is one
 */
public record ReceivedBatch(List<WatchEvent> events, long revision, int bytes, OptionalLong currentAt) {}
