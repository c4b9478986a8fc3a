// SPDX-License-Identifier: Apache-2.0
/** HTTP port of a node, with limits for its connections and requests. */
@NullMarked
package io.holdfast.server.http;

import org.jspecify.annotations.NullMarked;
