// SPDX-License-Identifier: Apache-2.0
/** Faults, one in each file: the injection, the evidence and the healing. */
@NullMarked
package io.holdfast.chaos.fault;

import org.jspecify.annotations.NullMarked;
