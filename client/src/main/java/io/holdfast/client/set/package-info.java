// SPDX-License-Identifier: Apache-2.0
/** Shared sets. */
@NullMarked
package io.holdfast.client.set;

import org.jspecify.annotations.NullMarked;
