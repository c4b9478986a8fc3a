// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.fixture.Requests;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VersionGateTest {
    private static Command admit(Command command, int clusterVersion) {
        return new Admission(1_000, Optional::empty, bound -> {}, new VersionGate(() -> clusterVersion, message -> 2))
                .admit(command);
    }

    @Test
    void commandAboveTheClusterVersion_entersTheLogAsARefusal() {
        Command command = Requests.add(7, 1, 1);

        Command refused = admit(command, 1);

        assertThat(refused.getSequence()).isEqualTo(7);
        assertThat(refused.getRefused().getCode()).isEqualTo(RefusalCode.UNSUPPORTED);
        assertThat(refused.getRefused().getDetail()).contains("needs cluster version 2");
        assertThat(admit(command, 2)).isEqualTo(command);
    }
}
