// SPDX-License-Identifier: Apache-2.0
/** Rate limiters that all clients share, with one token bucket for each key. */
@NullMarked
package io.holdfast.client.ratelimiter;

import org.jspecify.annotations.NullMarked;
