// SPDX-License-Identifier: Apache-2.0
/** Metrics and traces of a client. A program adds the library of the observer that it uses. */
@NullMarked
package io.holdfast.telemetry;

import org.jspecify.annotations.NullMarked;
