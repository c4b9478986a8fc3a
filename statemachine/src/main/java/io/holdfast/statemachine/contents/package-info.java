// SPDX-License-Identifier: Apache-2.0
/** The contents of any kind as entries, for the console and the command line. */
@NullMarked
package io.holdfast.statemachine.contents;

import org.jspecify.annotations.NullMarked;
