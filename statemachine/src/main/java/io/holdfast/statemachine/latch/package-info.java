// SPDX-License-Identifier: Apache-2.0
/** Latch: a count that clients wait to become zero. */
@NullMarked
package io.holdfast.statemachine.latch;

import org.jspecify.annotations.NullMarked;
