// SPDX-License-Identifier: Apache-2.0
/** Benchmarks of the state machine alone: the mean and the longest time of a log entry. */
@NullMarked
package io.holdfast.bench.entries;

import org.jspecify.annotations.NullMarked;
