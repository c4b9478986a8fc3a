// SPDX-License-Identifier: Apache-2.0
/** Connections to the Admin services of a cluster, for the command line and for tests. */
@NullMarked
package io.holdfast.server.remote;

import org.jspecify.annotations.NullMarked;
