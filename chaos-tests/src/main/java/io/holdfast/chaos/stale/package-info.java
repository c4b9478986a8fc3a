// SPDX-License-Identifier: Apache-2.0
/** Reads from deposed leaders, and bugs that such reads must expose. */
@NullMarked
package io.holdfast.chaos.stale;

import org.jspecify.annotations.NullMarked;
