// SPDX-License-Identifier: Apache-2.0
/** A lock provider for ShedLock. A program adds ShedLock 6 or 7 itself. */
@NullMarked
package io.holdfast.shedlock;

import org.jspecify.annotations.NullMarked;
