// SPDX-License-Identifier: Apache-2.0
/** Sends the events of the applied state to watchers ({@code docs/design/watches.md}). Begin with {@code Watches}. */
@NullMarked
package io.holdfast.server.watch;

import org.jspecify.annotations.NullMarked;
