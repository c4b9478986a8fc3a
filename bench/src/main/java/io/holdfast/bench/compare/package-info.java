// SPDX-License-Identifier: Apache-2.0
/** Comparison of Holdfast with other systems, in alternating windows on one machine. */
@NullMarked
package io.holdfast.bench.compare;

import org.jspecify.annotations.NullMarked;
