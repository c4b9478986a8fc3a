// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.SecureNode;
import io.holdfast.server.remote.AdminLogin;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that connections which have waited in a {@link HandshakeQueue} work. */
@Tag("slow")
class ConnectionBurstTest {
    @TempDir
    private Path folder;

    @Test
    void burst_isServedWhole() throws Exception {
        AdminLogin plain = new AdminLogin(Optional.empty(), "");
        try (LocalCluster cluster = new LocalCluster(Configs.of("burst", folder, 1))) {
            cluster.startAll().awaitReady();
            requireAllAnswered(
                    400,
                    () -> plain.channel(cluster.client("n1"), Optional.empty()).build());
        }
    }

    @Test
    void burstWithTls_isServedWhole() throws Exception {
        try (SecureNode node = new SecureNode(folder, configs -> {})) {
            requireAllAnswered(60, () -> node.channel(node.anonymous()));
        }
    }

    private static void requireAllAnswered(int count, Supplier<ManagedChannel> connect) throws Exception {
        List<ManagedChannel> channels = Stream.generate(connect).limit(count).toList();
        try {
            var answers = channels.stream()
                    .map(each -> AdminGrpc.newFutureStub(each)
                            .withWaitForReady()
                            .identify(IdentifyRequest.getDefaultInstance()))
                    .toList();
            for (var answer : answers) {
                assertThat(answer.get(60, TimeUnit.SECONDS).getNode()).isEqualTo("n1");
            }
        } finally {
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }
}
