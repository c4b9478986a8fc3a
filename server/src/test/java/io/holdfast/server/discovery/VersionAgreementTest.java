// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.MemberStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionAgreementTest {
    private static final List<MemberStatus> MEMBERS = Stream.of("n1", "n2")
            .map(name ->
                    MemberStatus.newBuilder().setNode(name).setIncarnation("a").build())
            .toList();

    private static Identity node(String name, String incarnation, int version) {
        return Identity.newBuilder()
                .setNode(name)
                .setIncarnation(incarnation)
                .setMaxVersion(version)
                .build();
    }

    private static int agreed(Identity... others) {
        return VersionAgreement.of(MEMBERS, node("n1", "a", 3), List.of(others));
    }

    @Test
    void missingAnswer_isRequestedOnceMore() {
        Identity self = node("n1", "a", 3);
        List<Identity> late = List.of(node("n2", "a", 3));
        assertThat(VersionAgreement.of(MEMBERS, self, List.of(), () -> late)).isEqualTo(3);
        assertThat(VersionAgreement.of(MEMBERS, self, List.of(), List::of)).isEqualTo(1);
        assertThat(VersionAgreement.of(MEMBERS, self, late, () -> fail("asked again")))
                .isEqualTo(3);
    }

    @Test
    void version_isTheLowestOfAllMembers() {
        assertThat(agreed(node("n2", "a", 2), node("stranger", "a", 1))).isEqualTo(2);
        assertThat(agreed(node("n2", "a", 4))).isEqualTo(3);
        assertThat(agreed(node("n2", "a", 0))).as("a release without versions").isEqualTo(1);
    }

    @Test
    void memberThatHasNotAnswered_preventsARise() {
        assertThat(agreed()).isEqualTo(1);
        assertThat(agreed(node("n2", "another-folder", 3))).isEqualTo(1);
    }
}
