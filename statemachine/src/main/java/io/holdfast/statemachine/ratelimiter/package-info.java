// SPDX-License-Identifier: Apache-2.0
/** Rules of RateLimiter. */
@NullMarked
package io.holdfast.statemachine.ratelimiter;

import org.jspecify.annotations.NullMarked;
