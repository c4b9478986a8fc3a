// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServiceResponse;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Eventually;
import io.holdfast.server.fixture.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests gRPC health and reflection on real nodes. */
@Timeout(120)
@Tag("slow")
class StandardServicesTest {
    @Test
    void node_reportsItsHealth_andListsItsServices(@TempDir Path folder) throws Exception {
        try (LocalCluster cluster = new LocalCluster(Configs.of("standard", folder, 2))) {
            cluster.start("n1");
            assertThat(serves(cluster, "n1", "")).as("without its peer").isFalse();
            cluster.start("n2");

            Eventually.eventually(
                    "both serve",
                    Duration.ofSeconds(60),
                    () -> serves(cluster, cluster.follower(), "")
                            && serves(cluster, cluster.leader(), SessionsGrpc.SERVICE_NAME));
            assertThat(serves(cluster, cluster.follower(), SessionsGrpc.SERVICE_NAME))
                    .isFalse();

            var reflection = ServerReflectionGrpc.newBlockingV2Stub(
                            cluster.admin("n1").getChannel())
                    .serverReflectionInfo();
            reflection.write(
                    ServerReflectionRequest.newBuilder().setListServices("").build());
            assertThat(reflection.read().getListServicesResponse().getServiceList())
                    .extracting(ServiceResponse::getName)
                    .contains("holdfast.v1.Admin", "holdfast.v1.Sessions");
        }
    }

    private static boolean serves(LocalCluster cluster, String node, String service) {
        return HealthGrpc.newBlockingStub(cluster.admin(node).getChannel())
                        .check(HealthCheckRequest.newBuilder()
                                .setService(service)
                                .build())
                        .getStatus()
                == ServingStatus.SERVING;
    }
}
