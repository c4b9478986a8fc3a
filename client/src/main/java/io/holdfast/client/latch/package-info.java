// SPDX-License-Identifier: Apache-2.0
/** Shared counts that clients can wait to become zero. */
@NullMarked
package io.holdfast.client.latch;

import org.jspecify.annotations.NullMarked;
