// SPDX-License-Identifier: Apache-2.0
/** Calls of the client processes, one file for each kind of object. */
@NullMarked
package io.holdfast.chaos.workload;

import org.jspecify.annotations.NullMarked;
