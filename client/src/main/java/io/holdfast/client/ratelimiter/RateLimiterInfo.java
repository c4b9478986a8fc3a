// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.ratelimiter;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;

/**
 * State of a rate limiter.
 *
 * @param object the identity of the limiter
 * @param rate its current parameters
 * @param keys the number of keys that the cluster stores. It removes a key about a second after its bucket is full
 */
public record RateLimiterInfo(ObjectIdentity object, Rate rate, long keys) implements ObjectInfo {}
