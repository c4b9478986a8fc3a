// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.ratelimiter;

import java.time.Duration;

/**
 * Result of {@link SharedRateLimiter#reserve}.
 *
 * @param reserved whether the permits were taken; if false, the call has changed nothing
 * @param delay the time for which the caller must wait before it uses the permits. If they were not taken, a request
 *     without a delay cannot succeed before this time, which suits a {@code Retry-After} header
 * @param remaining the number of permits that are left in the bucket
 */
public record Reservation(boolean reserved, Duration delay, int remaining) {}
