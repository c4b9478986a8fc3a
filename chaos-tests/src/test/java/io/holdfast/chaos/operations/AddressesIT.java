// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ConfigFile;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes that advertise other addresses than they listen on. */
@Timeout(600)
@Tag("nightly")
class AddressesIT {
    @TempDir
    private Path folder;

    /** Only the nodes can resolve their names, as in a network of containers. The client uses mapped ports. */
    @Test
    void nodesWithNames_serveAClientBehindMappedPorts_andFindAPeerThatHasMoved() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null, "needs IPv6");
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 n1.invalid\n127.0.0.1 n2.invalid\n");
        try (ProcessCluster cluster = ProcessCluster.prepare(
                        ClusterPlan.of(3).shortLived().withJvmOptions("-Djdk.net.hosts.file=" + hosts));
                ProxyNetwork ports = new ProxyNetwork("127.0.0.1")) {
            Operator operator = new Operator(cluster);
            configure(cluster, "0.0.0.0");
            cluster.restartAll();
            cluster.awaitAllReady();
            String mapped = cluster.config().members().stream()
                    .map(node ->
                            ports.advertise(cluster.config(), node).client().toString())
                    .collect(Collectors.joining(","));
            try (Ledger ledger = new Ledger(mapped)) {
                operator.run("leader transfer n3 --endpoints " + mapped);
                ledger.awaitProgress("transfer behind mapped ports");

                cluster.kill9("n1");
                Files.writeString(hosts, "::1 n1.invalid\n127.0.0.1 n2.invalid\n");
                configure(cluster, "::1");
                cluster.restart("n1");
                cluster.awaitAllReady();

                operator.run("leader transfer n1 --endpoints " + mapped);
                ledger.awaitProgress("transfer to the node that has moved");
            }
            assertThat(operator.refused("status --endpoints "
                            + cluster.config().requireMember("n1").http()))
                    .contains("use the client port");
        }
    }

    private static void configure(ProcessCluster cluster, String raftHostOfFirst) throws IOException {
        List<MemberConfig> nodes = cluster.config().members();
        ConfigFile.write(
                cluster.config().file(),
                List.of(
                        at(nodes.get(0), raftHostOfFirst, "n1.invalid"),
                        at(nodes.get(1), "::", "n2.invalid"),
                        at(nodes.get(2), "::1", "::1")),
                "insecure: 'True'\n");
    }

    private static MemberConfig at(MemberConfig node, String raftHost, String advertised) {
        int client = node.client().port();
        int raft = node.raft().port();
        return new MemberConfig(
                node.name(),
                new Endpoint("::", client),
                new Endpoint(raftHost, raft),
                node.http(),
                node.data(),
                new AdvertisedAddresses(
                        new Endpoint(advertised, client), new Endpoint(advertised, raft), node.http(), Map.of()));
    }
}
