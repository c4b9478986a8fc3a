// SPDX-License-Identifier: Apache-2.0
/** Seeded order of the faults, and its execution. */
@NullMarked
package io.holdfast.chaos.schedule;

import org.jspecify.annotations.NullMarked;
