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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real node that has fewer than two TCP connections for each session. */
@Tag("slow")
class ScarceConnectionsTest {
    private static final NodeConfig.Counts FOUR_CONNECTIONS = new NodeConfig.Counts(3, 4, 4, 2, 2, 20_000);

    /** Returns a cluster whose sessions outlast the test without keep-alives. */
    private static Configs configs(Path folder) {
        return Configs.of("scarce", folder, 1).leases(Duration.ofMinutes(4), Duration.ofMinutes(1));
    }

    @Test
    void secondConnection_givesWayToNewSessions(@TempDir Path folder) {
        NodeConfig.Counts sixteen = new NodeConfig.Counts(16, 16, 16, 2, 2, 20_000);
        List<RawStream> clients = new ArrayList<>();
        try (LocalCluster cluster = new LocalCluster(configs(folder).counts(sixteen));
                RawKeepAlives second = RawKeepAlives.to(cluster.client("n1"))) {
            cluster.startAll().awaitReady();
            clients.add(RawStream.to(cluster.client("n1")));
            SessionKey first = clients.get(0).open().getSession();
            RawKeepAlives.Stream keepAlives = second.open();
            keepAlives.prove(first);
            while (clients.size() < 15) {
                clients.add(RawStream.to(cluster.client("n1")));
                clients.get(clients.size() - 1).open();
            }

            keepAlives.prove(first);

            assertThat(keepAlives.end().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        } finally {
            clients.forEach(RawStream::close);
        }
    }

    @Test
    void newLeader_keepsAConnectionForEachSessionThatHasNotReturned(@TempDir Path folder) {
        try (LocalCluster cluster = new LocalCluster(configs(folder).counts(FOUR_CONNECTIONS))) {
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
