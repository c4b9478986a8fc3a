// SPDX-License-Identifier: Apache-2.0
/** Nodes, clients and equipment of a run, as faults use them. */
@NullMarked
package io.holdfast.chaos.testbed;

import org.jspecify.annotations.NullMarked;
