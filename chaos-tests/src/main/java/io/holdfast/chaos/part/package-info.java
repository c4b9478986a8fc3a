// SPDX-License-Identifier: Apache-2.0
/** Discovery of workloads, faults and checkers. */
@NullMarked
package io.holdfast.chaos.part;

import org.jspecify.annotations.NullMarked;
