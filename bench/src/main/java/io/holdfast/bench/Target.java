// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.driver.Driver;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options of every command: the cluster, the number of clients, and the folder for results. */
final class Target {
    private final String began =
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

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
            description = "Folder for a copy of the output. Default: ${DEFAULT-VALUE}.")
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

    /** Prints a line, and appends it to the file of this run. */
    synchronized void print(String format, Object... arguments) throws IOException {
        String line = String.format(Locale.ROOT, format + "%n", arguments);
        System.out.print(line);
        Path file = Files.createDirectories(results).resolve(command.name() + "-" + began + ".txt");
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Refuses an option whose value is below 1. */
    void requirePositive(String option, long value) {
        if (value < 1) {
            throw new ParameterException(command.commandLine(), option + " must be above 0.");
        }
    }

    /** Opens the clients. The command closes everything else that it opens. */
    Clients connect() {
        requirePositive("--clients", clients);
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

    /** Opens the objects of the caller with that number. Their names begin with {@code run}. */
    interface Opener {
        Driver.Call open(HoldfastClient client, String run, int number);
    }

    /** Clients that are closed together. */
    record Clients(List<HoldfastClient> all) implements AutoCloseable {
        /** Opens new objects for a number of callers, which use the clients in turn. */
        List<Driver.Call> open(int callers, Opener opener) {
            String run = "bench/" + UUID.randomUUID();
            return IntStream.range(0, callers)
                    .mapToObj(i -> opener.open(all.get(i % all.size()), run, i))
                    .toList();
        }

        @Override
        public void close() {
            all.forEach(HoldfastClient::close);
        }
    }
}
