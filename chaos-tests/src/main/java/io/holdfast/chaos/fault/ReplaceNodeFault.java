// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.protocol.v1.MemberReplaced;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Loss of a disk, and the operator's repair. */
final class ReplaceNodeFault implements Fault {

    @Override
    public String description() {
        return "Deletes the data of a node, and replaces the member.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        bed.nodes().kill(List.of(node));
        bed.cluster().wipe(node);
        PowerLoss.forget(bed.cluster().config().requireMember(node));
        bed.nodes().start(node);
        Await.until(
                Duration.ofMinutes(2), () -> bed.cluster().view(node).status().isPresent(), node + " has not started");
        MemberReplaced replaced = bed.cluster().replaceMember(node);
        return new Evidence(
                !replaced.getRemovedPeer().isEmpty(),
                replaced.getAddedPeer() + " replaced " + replaced.getRemovedPeer());
    }
}
