// SPDX-License-Identifier: Apache-2.0
/** Simulation of more idle clients than one machine can run beside the nodes. */
@NullMarked
package io.holdfast.bench.fleet;

import org.jspecify.annotations.NullMarked;
