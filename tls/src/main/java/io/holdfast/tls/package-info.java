// SPDX-License-Identifier: Apache-2.0
/** TLS for both ends of a connection: certificates that are reloaded, and the reasons of failed handshakes. */
@NullMarked
package io.holdfast.tls;

import org.jspecify.annotations.NullMarked;
