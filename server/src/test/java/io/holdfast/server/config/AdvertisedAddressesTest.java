// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.PeerRoutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the addresses that a node advertises to clients and to other nodes. */
class AdvertisedAddressesTest {

    @TempDir
    private Path folder;

    @Test
    void address_isUsedOnlyByThoseItIsFor() throws IOException {
        ClusterConfig config = read("{n2: {client: proxy:2, raft: proxy:3}}");
        MemberConfig first = config.requireMember("n1");
        RaftPeer peer = PeerIds.peer(PeerIds.of("n1", "a"), "a:2", "a:1");

        assertThat(first.advertised().client()).hasToString("proxy:1");
        assertThat(first.client()).hasToString("[::]:1");
        assertThat(config.forNode("n2").routeTo("n1").orElseThrow().client()).hasToString("proxy:2");
        assertThat(config.forNode("n3").routeTo("n1")).isEmpty();
        assertThat(new PeerRoutes(config.forNode("n2")).resolve(peer).getAddress())
                .isEqualTo("proxy:3");
        assertThat(new PeerRoutes(config.forNode("n3")).resolve(peer).getAddress())
                .isEqualTo("a:2");
        assertThat(config.requireMember("n2").advertised().client()).hasToString("b:1");
    }

    @Test
    void addressForAnUnknownNode_isRefused() {
        assertThatThrownBy(() -> read("{n4: {client: proxy:2, raft: proxy:3}}"))
                .hasMessageContaining("nodes.n1.routes.n4: unknown key; the known keys are n2, n3");
    }

    @Test
    void listeningOnAllInterfaces_needsInsecure() throws IOException {
        Path file = read("{}").file();
        assertThatThrownBy(() -> ConfigReader.read(file, "n1"))
                .hasMessageContaining("[::]:1 accepts connections from other machines");
    }

    @Test
    void configurationOfTheComposeFile_isValid() {
        NodeConfig node = ConfigReader.read(Path.of("../dist/share/compose/holdfast.yaml"), "n2");
        assertThat(node.self().raft()).hasToString("0.0.0.0:4601");
        assertThat(node.self().advertised().raft()).hasToString("n2:4601");
    }

    private ClusterConfig read(String routes) throws IOException {
        return ConfigReader.read(Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: test
                nodes:
                  n1: {client: {listen: '[::]:1', advertise: proxy:1}, raft: a:2, http: a:3, data: n1, routes: %s}
                  n2: {client: b:1, raft: b:2, http: b:3, data: n2}
                  n3: {client: c:1, raft: c:2, http: c:3, data: n3}
                """.formatted(routes)));
    }
}
