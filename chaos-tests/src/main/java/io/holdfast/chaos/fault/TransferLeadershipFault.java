// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.protocol.v1.TransferLeadershipRequest;
import io.holdfast.server.remote.CommandFailedException;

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
            transfers += transfer(bed, bed.follower()) ? 1 : 0;
            bed.linger(0, 1_000);
        }
        return Evidence.count(transfers, "of 5 transfers succeeded");
    }

    /** Asks the leader to transfer its leadership to a node. Returns false if it fails: another node may win. */
    static boolean transfer(Testbed bed, String node) {
        TransferLeadershipRequest request =
                TransferLeadershipRequest.newBuilder().setNode(node).build();
        String leader = bed.nodes().leader();
        try {
            bed.cluster()
                    .admin()
                    .member(leader)
                    .call(LivenessChecker.BOUND, admin -> admin.transferLeadership(request));
            return true;
        } catch (CommandFailedException e) {
            return false;
        }
    }
}
