// SPDX-License-Identifier: Apache-2.0
/** TCP connections of the client port, and their limits. */
@NullMarked
package io.holdfast.server.gateway.connection;

import org.jspecify.annotations.NullMarked;
