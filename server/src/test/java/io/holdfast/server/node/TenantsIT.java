// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static io.holdfast.server.fixture.SecureNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.QuotaChange;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.fixture.SecureNode;
import io.holdfast.server.remote.TrialAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the quotas and the shares of users on a node with authentication. */
@Timeout(180)
class TenantsIT {
    @TempDir
    private Path folder;

    @Test
    void quota_isAudited_andItsMetricsShowAUserOnlyItsOwnPrefixes() throws Exception {
        try (SecureNode node = new SecureNode(folder, configs -> {})) {
            TrialAccess.enable(node.root);
            Grant.Builder read = Grant.newBuilder().setRight(Right.RIGHT_READ).setPrefix(true);
            node.change(AccessChange.newBuilder().setRemoveRole("app"));
            node.change(AccessChange.newBuilder().setAddRole("own"));
            node.change(AccessChange.newBuilder()
                    .setGrant(Role.newBuilder().setName("own").addGrants(read.setName("own/"))));
            node.change(AccessChange.newBuilder()
                    .setChangeUser(UserChange.newBuilder().setName("app").addAddRoles("own")));
            QuotaChange change = QuotaChange.newBuilder()
                    .setSet(PrefixQuota.newBuilder().setPrefix("foreign/").setObjects(1))
                    .build();
            node.root.leader(PATIENCE).call(PATIENCE, admin -> admin.changeQuota(change));
            try (RawStream stream = node.stream(node.login("root"))) {
                stream.open();
                stream.call(Requests.openLock(1, "own/a"));
                stream.call(Requests.openLock(2, "foreign/a"));
                assertThat(stream.call(Requests.openLock(3, "foreign/b"))
                                .getRefused()
                                .getBound())
                        .isEqualTo("quota");
            }

            assertThat(node.http(node.login("root"), "GET", "/metrics"))
                    .contains(
                            "holdfast_usage_objects{prefix=\"\"} 2",
                            "holdfast_quota_objects{prefix=\"foreign/\"} 1",
                            "holdfast_limit_refused_total{limit=\"quota\"} 1")
                    .doesNotContain("holdfast_quota_bytes{");
            assertThat(node.http(node.login("app"), "GET", "/metrics"))
                    .contains("holdfast_usage_bytes{prefix=\"own/\"} 261", "holdfast_quota_highest_ratio 1")
                    .doesNotContain("foreign", "prefix=\"\"");
            eventually("the change is audited", PATIENCE, () -> isAudited(node));
        }
    }

    private static boolean isAudited(SecureNode node) {
        try {
            return node.audit("actions")
                    .lines()
                    .anyMatch(line -> line.contains("ChangeQuota") && line.contains("foreign/"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The connection for administration is the fourth one of root. */
    @ParameterizedTest
    @CsvSource({"3, 100, limits.sessions", "100, 4, limits.connections"})
    void userThatFillsAPool_leavesRoomForAnother(int sessions, int connections, String limit) throws Exception {
        NodeConfig.Counts counts = new NodeConfig.Counts(sessions, connections, 100, 64, 2, 20_000);
        List<RawStream> streams = new ArrayList<>();
        try (SecureNode node = new SecureNode(folder, configs -> configs.counts(counts))) {
            TrialAccess.enable(node.root);
            String refusal = "";
            while (refusal.isEmpty()) {
                assertThat(streams).hasSizeLessThan(4);
                RawStream greedy = node.stream(node.login("root"));
                streams.add(greedy);
                greedy.send(RawStream.hello());
                refusal = greedy.next().getRefused().getDetail();
            }
            assertThat(refusal).contains(limit);

            try (RawStream other = node.stream(node.login("app"))) {
                other.open();
                assertThat(other.call(Requests.openValue(1, "served")).hasDone())
                        .isTrue();
            }
        } finally {
            streams.forEach(RawStream::close);
        }
    }
}
