// SPDX-License-Identifier: Apache-2.0
/** Web console, and its JSON API below {@code /api/v1}. */
@NullMarked
package io.holdfast.server.console;

import org.jspecify.annotations.NullMarked;
