// SPDX-License-Identifier: Apache-2.0
/** Sequence of a run, from its plan to its result. */
@NullMarked
package io.holdfast.chaos.run;

import org.jspecify.annotations.NullMarked;
