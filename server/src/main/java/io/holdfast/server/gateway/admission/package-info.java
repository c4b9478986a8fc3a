// SPDX-License-Identifier: Apache-2.0
/** Checks of a request before it enters the log: its limits, its rights, and the size of its result. */
@NullMarked
package io.holdfast.server.gateway.admission;

import org.jspecify.annotations.NullMarked;
