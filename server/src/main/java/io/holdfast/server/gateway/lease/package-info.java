// SPDX-License-Identifier: Apache-2.0
/** Sessions as only the leader knows them: their leases, their secrets and their number. */
@NullMarked
package io.holdfast.server.gateway.lease;

import org.jspecify.annotations.NullMarked;
