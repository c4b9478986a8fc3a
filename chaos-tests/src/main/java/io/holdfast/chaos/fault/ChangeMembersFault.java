// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.protocol.v1.MemberChanged;
import java.io.IOException;

/** Shrinking and growing of the cluster under load. */
final class ChangeMembersFault implements Fault {
    @Override
    public String description() {
        return "Removes a member that runs, and adds it again with an empty data folder.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.follower();
        MemberChanged removed = bed.cluster().removeMember(node);
        if (!bed.nodes().awaitExit(node, LivenessChecker.BOUND)) {
            bed.recorder().note(RunKeys.ERROR, "node", node + " continued after it was removed");
        }
        bed.clients().awaitService();
        bed.cluster().wipe(node);
        PowerLoss.forget(bed.cluster().config().requireMember(node));
        bed.nodes().start(node);
        MemberChanged added = bed.cluster().addMember(node);
        return new Evidence(
                removed.getChanged() && added.getChanged(),
                "the members were " + removed.getMembersList() + ", then " + added.getMembersList());
    }
}
