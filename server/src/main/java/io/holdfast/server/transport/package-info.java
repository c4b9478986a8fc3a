// SPDX-License-Identifier: Apache-2.0
/** Transport of Raft messages over plain sockets, and rounds that confirm a leader. */
@NullMarked
package io.holdfast.server.transport;

import org.jspecify.annotations.NullMarked;
