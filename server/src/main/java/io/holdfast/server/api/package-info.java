// SPDX-License-Identifier: Apache-2.0
/** HTTP API for objects: a translation between JSON and the protocol, by its descriptors. */
@NullMarked
package io.holdfast.server.api;

import org.jspecify.annotations.NullMarked;
