// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.server.config.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares an application that embeds a node with one that embeds a member of Hazelcast. */
@Command(
        name = "embedded",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures the start and the idle memory of an embedded node, beside Hazelcast. Needs Linux.")
public final class EmbeddedCommand implements Callable<Integer> {
    private static final String REPORT = "report ";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Option(names = "--rounds", paramLabel = "N", description = "The starts of each product, in turn.")
    private int rounds = 5;

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            defaultValue = "5s",
            description = "The time before the memory is read.")
    private Duration idle = Duration.ZERO;

    private enum Host {
        HOLDFAST("Holdfast"),
        SEARCHING("Hazelcast with its default search for members"),
        ALONE("Hazelcast without a search");

        final String title;

        Host(String title) {
            this.title = title;
        }
    }

    /** @param millis the time from the launch of the JVM until the first write has returned */
    private record Start(long millis, long residentMebibytes, long heapMebibytes) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = Layout.newResults("embedded");
        Map<Host, List<Start>> starts = new EnumMap<>(Host.class);
        for (int round = 0; round < rounds; round++) {
            for (Host host : Host.values()) {
                Path data = folder.resolve("data-" + round);
                starts.computeIfAbsent(host, first -> new ArrayList<>()).add(measure(command(host, data)));
            }
        }
        System.out.println("| median (range) | first write, ms | resident, MiB | live heap, MiB |\n|---|---|---|---|");
        starts.forEach((host, all) -> System.out.printf(
                "| %s | %s | %s | %s |%n",
                host.title,
                summary(all, Start::millis),
                summary(all, Start::residentMebibytes),
                summary(all, Start::heapMebibytes)));
        return 0;
    }

    private static ProcessBuilder command(Host host, Path data) throws IOException {
        if (host != Host.HOLDFAST) {
            return Product.HAZELCAST.java(
                    "io.holdfast.bench.hazelcast.HazelcastHost",
                    Integer.toString(FreePorts.next().port()),
                    Boolean.toString(host == Host.SEARCHING));
        }
        // The last class path counts. It has only the jars that an application gets, so neither product logs.
        try (Stream<Path> jars = Files.list(Path.of("bench/target/lib"))) {
            String path = jars.map(Path::toString)
                    .filter(jar -> jar.matches(".*/(holdfast-(embedded|client|bench-driver)|rocksdbjni|slf4j-api)-.*"))
                    .sorted()
                    .collect(Collectors.joining(":", "bench/target/classes:", ""));
            return Product.HOLDFAST.java("-cp", path, HoldfastHost.class.getName(), data.toString());
        }
    }

    private Start measure(ProcessBuilder command) throws IOException, InterruptedException {
        long began = System.nanoTime();
        Process host = command.redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(PATIENCE.plus(idle).toSeconds(), TimeUnit.SECONDS)
                .execute(host::destroyForcibly);
        try (BufferedReader output = host.inputReader(StandardCharsets.UTF_8)) {
            nextReport(output);
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            Thread.sleep(idle.toMillis());
            long resident = Usage.read(
                            List.of(host.pid(), ProcessHandle.current().pid()))
                    .residentMebibytes();
            host.getOutputStream().close();
            return new Start(millis, resident, Long.parseLong(nextReport(output)));
        } finally {
            host.destroyForcibly().waitFor();
        }
    }

    private static String nextReport(BufferedReader output) throws IOException {
        StringBuilder log = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(REPORT)) {
                return line.substring(REPORT.length());
            }
            log.append('\n').append(line);
        }
        throw new IOException("the application has ended:" + log);
    }

    private static String summary(List<Start> starts, ToLongFunction<Start> figure) {
        long[] sorted = starts.stream().mapToLong(figure).sorted().toArray();
        return "%,d (%,d to %,d)".formatted(sorted[sorted.length / 2], sorted[0], sorted[sorted.length - 1]);
    }
}
