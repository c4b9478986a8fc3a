// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.MemberStatus;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the highest cluster version that all members agree to. */
public final class VersionAgreement {
    private VersionAgreement() {}

    /** Returns the version. A member or learner that has not answered counts with the first version. */
    public static int of(List<MemberStatus> members, Identity self, List<Identity> others) {
        return members.stream()
                .mapToInt(member -> Stream.concat(Stream.of(self), others.stream())
                        .filter(answer -> answer.getNode().equals(member.getNode()))
                        .filter(answer -> answer.getIncarnation().equals(member.getIncarnation()))
                        .mapToInt(answer -> ClusterVersions.of(answer.getMaxVersion()))
                        .findFirst()
                        .orElse(ClusterVersions.FIRST))
                .min()
                .orElse(ClusterVersions.FIRST);
    }

    /**
     * Returns the same, but asks once more if an answer is missing. The first call of a node that starts may miss its
     * deadline, and as a leader, that node would refuse the features of all later versions.
     */
    public static int of(
            List<MemberStatus> members, Identity self, List<Identity> others, Supplier<List<Identity>> again) {
        boolean isComplete = others.size() + 1 >= members.size();
        return of(
                members,
                self,
                isComplete
                        ? others
                        : Stream.concat(others.stream(), again.get().stream()).toList());
    }
}
