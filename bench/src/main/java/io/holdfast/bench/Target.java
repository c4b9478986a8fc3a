// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.client.HoldfastClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of every command: the cluster, the number of clients, and the folder for results. */
final class Target {
    @Option(
            names = "--connect",
            paramLabel = "HOST:PORT,…",
            defaultValue = "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503",
            description = "Client addresses of the cluster. Default: those of 'bin/holdfast up'.")
    private String addresses = "";

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Number of clients that the callers share. Each has a session and a connection. " + "Default: 1.")
    private int clients = 1;

    @Option(
            names = "--results",
            paramLabel = "FOLDER",
            defaultValue = "bench/results",
            description = "Folder for CSV files. Default: ${DEFAULT-VALUE}.")
    private Path results = Path.of("bench/results");

    @Option(
            names = "--secure",
            description = "Uses TLS, with the files in $$HOLDFAST_CA, $$HOLDFAST_CERT and $$HOLDFAST_KEY.")
    private boolean secure;

    String addresses() {
        return addresses;
    }

    int clients() {
        return clients;
    }

    Path results() {
        return results;
    }

    /** Opens the clients. The command closes everything else that it opens. */
    Clients connect() {
        if (secure) {
            ClusterClients.useEnvironment();
        }
        List<HoldfastClient> connected = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            connected.add(
                    ClusterClients.builder(addresses).clientName("bench-" + i).connect());
        }
        return new Clients(connected);
    }

    /** Clients that are closed together. */
    record Clients(List<HoldfastClient> all) implements AutoCloseable {
        /** Returns the client of the caller with that number. */
        HoldfastClient of(int caller) {
            return all.get(caller % all.size());
        }

        @Override
        public void close() {
            all.forEach(HoldfastClient::close);
        }
    }
}
