// SPDX-License-Identifier: Apache-2.0
/** Plain frames at the client port: the choice of a connection's transport, and calls without HTTP/2. */
@NullMarked
package io.holdfast.server.plain;

import org.jspecify.annotations.NullMarked;
