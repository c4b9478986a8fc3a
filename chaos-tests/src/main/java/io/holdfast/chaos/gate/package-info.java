// SPDX-License-Identifier: Apache-2.0
/** Red gates: planted bugs that the checkers must detect. */
@NullMarked
package io.holdfast.chaos.gate;

import org.jspecify.annotations.NullMarked;
