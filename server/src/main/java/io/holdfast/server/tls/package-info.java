// SPDX-License-Identifier: Apache-2.0
/** TLS of the ports of a node, and certificates for trials. */
@NullMarked
package io.holdfast.server.tls;

import org.jspecify.annotations.NullMarked;
