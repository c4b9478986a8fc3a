// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.protocol.v1.EndSessionRequest;

/** Ends sessions as an operator does, for tests in other packages. */
public final class SessionEnds {
    private SessionEnds() {}

    public static void end(HoldfastTestCluster cluster, long session) {
        EndSessionRequest request =
                EndSessionRequest.newBuilder().setSession(session).build();
        cluster.admin().leader(Administrator.PATIENCE).call(Administrator.PATIENCE, admin -> admin.endSession(request));
    }
}
