// SPDX-License-Identifier: Apache-2.0
/** Transport of Raft messages over plain sockets (ADR 40), and rounds that confirm a leader (ADR 41). */
@NullMarked
package io.holdfast.server.transport;

import org.jspecify.annotations.NullMarked;
