// SPDX-License-Identifier: Apache-2.0
/** Commands for the processes and data folders on this machine. */
@NullMarked
package io.holdfast.cli.node;

import org.jspecify.annotations.NullMarked;
