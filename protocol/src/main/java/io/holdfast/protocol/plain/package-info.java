// SPDX-License-Identifier: Apache-2.0
/** Plain frames: the streams of a session without HTTP/2. {@code docs/protocol.md} has the format. */
@NullMarked
package io.holdfast.protocol.plain;

import org.jspecify.annotations.NullMarked;
