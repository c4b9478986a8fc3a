// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawPlainStream;
import io.holdfast.server.fixture.RawStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the two transports at the client port of a node. */
class PlainFramesTest {
    private static final byte HTTP2_SETTINGS = 4;

    @TempDir
    private Path folder;

    @Test
    void sessionOfOneTransport_isResumedOverTheOther() throws Exception {
        try (LocalCluster cluster = new LocalCluster(Configs.of("plain", folder, 1))) {
            cluster.startAll().awaitReady();
            try (RawStream grpc = RawStream.to(cluster.client("n1"));
                    RawPlainStream plain = new RawPlainStream(cluster.client("n1"))) {
                SessionKey key = grpc.open().getSession();

                plain.start()
                        .send(ClientFrame.newBuilder()
                                .setHello(RawStream.hello().setResume(key)));

                assertThat(plain.next().getWelcome().getSession()).isEqualTo(key);
            }
        }
    }

    @Test
    void nodeWithoutPlainFrames_answersTheOfferInHttp2() throws Exception {
        try (LocalCluster cluster =
                new LocalCluster(Configs.of("grpc", folder, 1).withoutPlainFrames())) {
            cluster.startAll().awaitReady();
            try (RawPlainStream plain = new RawPlainStream(cluster.client("n1"))) {
                assertThat(plain.in.readNBytes(4)).startsWith(0).endsWith(HTTP2_SETTINGS);
            }
        }
    }
}
