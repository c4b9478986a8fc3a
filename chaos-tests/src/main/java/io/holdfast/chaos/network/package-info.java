// SPDX-License-Identifier: Apache-2.0
/** Proxies and network namespaces between nodes and clients. */
@NullMarked
package io.holdfast.chaos.network;

import org.jspecify.annotations.NullMarked;
