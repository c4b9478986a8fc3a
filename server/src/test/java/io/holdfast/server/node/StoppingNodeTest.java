// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grpc.Status;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import java.lang.reflect.Field;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the moment of a stop at which Raft has closed, and the client port has not. */
@Tag("slow")
class StoppingNodeTest {
    @Test
    void identify_isUnavailable(@TempDir Path folder) throws Exception {
        try (LocalCluster cluster = new LocalCluster(Configs.of("stopping", folder, 1))) {
            cluster.startAll().awaitReady();
            Field raft = Node.class.getDeclaredField("raft");
            raft.setAccessible(true);
            ((RaftSlot) raft.get(cluster.node("n1"))).get().orElseThrow().close();

            Throwable failure =
                    catchThrowable(() -> cluster.admin("n1").identify(IdentifyRequest.getDefaultInstance()));

            assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }
}
