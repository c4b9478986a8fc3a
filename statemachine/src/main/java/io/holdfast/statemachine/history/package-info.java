// SPDX-License-Identifier: Apache-2.0
/** Reading the events of feeds after a position, for watches. */
@NullMarked
package io.holdfast.statemachine.history;

import org.jspecify.annotations.NullMarked;
