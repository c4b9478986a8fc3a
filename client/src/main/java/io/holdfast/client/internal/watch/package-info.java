// SPDX-License-Identifier: Apache-2.0
/** The implementation of watches. {@link io.holdfast.client.internal.watch.Watches} connects its parts. */
@NullMarked
package io.holdfast.client.internal.watch;

import org.jspecify.annotations.NullMarked;
