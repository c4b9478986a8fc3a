// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawKeepAlives;
import io.holdfast.server.fixture.RawStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real node that has fewer than two TCP connections for each session. */
@Tag("slow")
class ScarceConnectionsTest {
    private static final NodeConfig.Counts FOUR_CONNECTIONS = new NodeConfig.Counts(3, 4, 4, 2, 2, 20_000);

    @Test
    void newLeader_keepsAConnectionForEachSessionThatHasNotReturned(@TempDir Path folder) {
        try (LocalCluster cluster =
                new LocalCluster(Configs.of("scarce", folder, 1).counts(FOUR_CONNECTIONS))) {
            cluster.startAll().awaitReady();
            List<SessionKey> sessions;
            try (RawStream a = RawStream.to(cluster.client("n1"));
                    RawStream b = RawStream.to(cluster.client("n1"));
                    RawStream c = RawStream.to(cluster.client("n1"))) {
                sessions = List.of(
                        a.open().getSession(), b.open().getSession(), c.open().getSession());
                cluster.stop("n1");
            }
            cluster.startAll().awaitReady();

            try (RawStream a = RawStream.to(cluster.client("n1"));
                    RawStream b = RawStream.to(cluster.client("n1"));
                    RawKeepAlives ofA = RawKeepAlives.to(cluster.client("n1"));
                    RawKeepAlives ofB = RawKeepAlives.to(cluster.client("n1"))) {
                a.resume(sessions.get(0));
                b.resume(sessions.get(1));
                ofA.open().prove(sessions.get(0));
                ofA.open().prove(sessions.get(0)); // replaces the stream

                RawKeepAlives.Stream refused = ofB.open();
                assertThatThrownBy(() -> refused.prove(sessions.get(1))).hasMessageContaining("limits.connections");
                assertThat(refused.end().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
                b.keepAlive(7);
                assertThat(b.next().getKeepAlive().getNonce()).isEqualTo(7);
            }
            assertThat(cluster.fatalErrors()).isEmpty();
        }
    }
}
