// SPDX-License-Identifier: Apache-2.0
/** The JSON lines of {@code dump} and {@code load}, which docs/operations/dump.md describes. */
@NullMarked
package io.holdfast.cli.dump;

import org.jspecify.annotations.NullMarked;
