// SPDX-License-Identifier: Apache-2.0
/** Streams of clients: their handshake, the pace of their requests, and the delivery of their results. */
@NullMarked
package io.holdfast.server.gateway.stream;

import org.jspecify.annotations.NullMarked;
