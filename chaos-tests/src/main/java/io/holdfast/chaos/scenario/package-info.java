// SPDX-License-Identifier: Apache-2.0
/** Runs that examine single guarantees, with the faults and controls that only they use. */
@NullMarked
package io.holdfast.chaos.scenario;

import org.jspecify.annotations.NullMarked;
