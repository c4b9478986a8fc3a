// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.Polling;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(120)
class SimulatedFleetTest {
    @SuppressWarnings("InlineFormatString") // too long for its test
    private static final String YAML = """
            cluster: fleet
            disk: {low: 2MiB, critical: 1MiB}
            sessions: {ttl: 5s}
            nodes: {n1: {client: %s, raft: %s, http: %s, data: n1}}
            """;

    @Test
    void client_hasARealRegistrationAndSecondConnection_andReportsTheLossOfItsSession(@TempDir Path folder)
            throws Exception {
        Endpoint address = FreePorts.next();
        String yaml = YAML.formatted(address, FreePorts.next(), FreePorts.next());
        try (LocalNodes nodes = new LocalNodes();
                Selector selector = Selector.open()) {
            Refusals refusals = new Refusals();
            FleetClient client = new FleetClient(Host.of(selector, refusals, 0), List.of(address.toString()), 1, true);
            runUntil(selector, client, () -> refusals.contains(address.toString(), FleetClient.millis()));
            nodes.start(ConfigReader.read(Files.writeString(folder.resolve("holdfast.yaml"), yaml), "n1"));
            try (HoldfastClient real = HoldfastClient.connect(address.toString())) {
                var entries = real.dict("fleet", String.class, byte[].class);
                runUntil(selector, client, () -> client.session() != 0);
                runUntil(selector, client, CompletableFuture.runAsync(() -> client.register("key"))::isDone);
                assertThat(entries.keySet()).containsExactly("key");
                runUntil(selector, client, () -> client.checksWithEntry() >= 2);
                runUntil(selector, client, client::usesSecondConnection);
                runUntil(selector, client, () -> !client.usesSecondConnection()); // its next keep-alive
                runUntil(selector, client, client::usesSecondConnection);

                assertThat(Polling.within(Duration.ofMinutes(1), entries::isEmpty))
                        .isTrue(); // without keep-alives
                assertThat(client.session()).isZero();
            }
        }
    }

    @Test
    void client_skipsAnAddressThatHasRefusedAnotherOne_untilTheRefusalIsOld() throws IOException {
        Endpoint address = FreePorts.next();
        try (ServerSocket node = new ServerSocket();
                Selector selector = Selector.open()) {
            node.bind(address.resolve());
            Refusals refusals = new Refusals();
            FleetClient client = new FleetClient(Host.of(selector, refusals, 0), List.of(address.toString()), 1, true);

            refusals.note(address.toString(), Long.MAX_VALUE); // never becomes old
            client.timer();
            assertThat(selector.keys()).isEmpty();

            refusals.note(address.toString(), FleetClient.millis() - 100);
            client.timer();
            assertThat(selector.keys()).hasSize(1);
            selector.keys().iterator().next().channel().close();
        }
    }

    private static void runUntil(Selector selector, FleetClient client, BooleanSupplier isDone) throws IOException {
        while (!isDone.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            SimulatedFleet.turn(selector, List.of(client));
        }
    }
}
