// SPDX-License-Identifier: Apache-2.0
/** Entry point of the command line. */
@NullMarked
package io.holdfast.cli;

import org.jspecify.annotations.NullMarked;
