// SPDX-License-Identifier: Apache-2.0
/** Implementation of rate limiters. */
@NullMarked
package io.holdfast.client.internal.ratelimiter;

import org.jspecify.annotations.NullMarked;
