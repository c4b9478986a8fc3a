// SPDX-License-Identifier: Apache-2.0
/** Implementation of shared latches. */
@NullMarked
package io.holdfast.client.internal.latch;

import org.jspecify.annotations.NullMarked;
