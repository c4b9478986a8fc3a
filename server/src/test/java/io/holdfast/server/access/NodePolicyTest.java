// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.User;
import io.holdfast.statemachine.access.Policy;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodePolicyTest {
    private static final Policy ENABLED = new Policy(AccessRules.newBuilder()
            .setEnabled(true)
            .addUsers(User.newBuilder().setName("root"))
            .build());

    @TempDir
    private Path data;

    private Policy applied = Policy.OPEN;
    private boolean hasCaughtUp;

    private NodePolicy start() {
        return new NodePolicy(data, () -> applied, () -> hasCaughtUp);
    }

    @Test
    void restartedNode_isClosed_whileItReplaysTheLogFromBeforeAuthentication() {
        assertThat(start().get().isEnabled()).isFalse();
        applied = ENABLED;
        start().update();

        applied = null;
        NodePolicy restarted = start();
        assertThat(restarted.get().isEnabled()).isTrue();
        applied = Policy.OPEN;
        restarted.update();
        assertThat(restarted.get().isEnabled()).isTrue();
        assertThat(restarted.get().user("root")).isNull();
        applied = ENABLED;
        assertThat(restarted.get()).isSameAs(ENABLED);
    }

    @Test
    void node_opensAgain_whenItHasCaughtUpWithADisabledCluster() {
        start().mark(true);
        hasCaughtUp = true;
        start().update();
        hasCaughtUp = false;

        assertThat(start().get().isEnabled()).isFalse();
    }
}
