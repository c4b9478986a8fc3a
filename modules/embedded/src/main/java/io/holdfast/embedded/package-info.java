// SPDX-License-Identifier: Apache-2.0
/** A durable node inside an application. Start with {@link io.holdfast.embedded.HoldfastNode}. */
@NullMarked
package io.holdfast.embedded;

import org.jspecify.annotations.NullMarked;
