// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.protocol.v1.TransferLeadershipRequest;
import io.holdfast.server.remote.CommandFailedException;
import java.util.List;

/** Planned changes of the leader under load. */
final class TransferLeadershipFault implements Fault {

    @Override
    public String description() {
        return "Transfers the leadership five times in a row.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        int transfers = 0;
        for (int i = 0; i < 5; i++) {
            List<String> nodes = bed.leaderFirst();
            TransferLeadershipRequest request =
                    TransferLeadershipRequest.newBuilder().setNode(nodes.get(1)).build();
            try {
                bed.cluster()
                        .admin()
                        .member(nodes.get(0))
                        .call(LivenessChecker.BOUND, admin -> admin.transferLeadership(request));
                transfers++;
            } catch (CommandFailedException e) {
                // Another node may win the election. The count shows how often the transfer succeeded.
            }
            bed.linger(0, 1_000);
        }
        return Evidence.count(transfers, "of 5 transfers succeeded");
    }
}
