// SPDX-License-Identifier: Apache-2.0
/** Warm-up of a new process on a scratch cluster. */
@NullMarked
package io.holdfast.server.warmup;

import org.jspecify.annotations.NullMarked;
