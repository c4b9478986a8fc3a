// SPDX-License-Identifier: Apache-2.0
/**
 * Watches, which deliver the changes of named objects in order and once. {@link io.holdfast.client.watch.Changes} is
 * the entry point.
 */
@NullMarked
package io.holdfast.client.watch;

import org.jspecify.annotations.NullMarked;
