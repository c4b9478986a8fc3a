// SPDX-License-Identifier: Apache-2.0
/** Term in which this node leads, and the way of requests into its log: fair turns, batches and confirmations. */
@NullMarked
package io.holdfast.server.gateway.log;

import org.jspecify.annotations.NullMarked;
