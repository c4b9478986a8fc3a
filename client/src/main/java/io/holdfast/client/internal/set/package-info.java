// SPDX-License-Identifier: Apache-2.0
/** Implementation of shared sets. */
@NullMarked
package io.holdfast.client.internal.set;

import org.jspecify.annotations.NullMarked;
