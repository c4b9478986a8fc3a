// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.server.config.FreePorts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Application with a node. Its arguments are a scenario, or a number of starts, and a folder. */
final class Host {
    private final CompletableFuture<HoldfastNodeException> failure = new CompletableFuture<>();
    private final Writer writer = new Writer(100_000);
    private final Path disk;
    private final HoldfastNodeBuilder builder;

    private Host(Path disk) {
        this.disk = disk;
        this.builder = HoldfastNode.builder()
                .single(disk.resolve("node"))
                .set("disk.low", "2MiB")
                .set("disk.critical", "1MiB")
                .set("nodes.n1.raft", "localhost:" + FreePorts.next().port()) // a name needs a thread
                .onFailure(failure::complete);
    }

    public static void main(String[] arguments) throws Exception {
        Host host = new Host(Path.of(arguments[1]));
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        switch (arguments[0]) {
            case "disk" -> host.fillDisk();
            case "heap" -> {
                host.fillHeap();
                return; // Ratis may have closed itself by half
            }
            default -> host.restart(Integer.parseInt(arguments[0]));
        }
        await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(threadsApartFrom(threads)).isEmpty());
    }

    private static List<Thread> threadsApartFrom(Set<Thread> known) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !known.contains(thread) && !(thread instanceof ForkJoinWorkerThread))
                .filter(thread -> !thread.getName().startsWith("process reaper")) // of the JDK; RocksDB runs ldd once
                .toList();
    }

    private void fillDisk() throws Exception {
        try (HoldfastNode node = builder.start();
                HoldfastClient client = node.client().connect()) {
            SharedDict<Long, byte[]> entries = writer.begin(client);
            assertThatThrownBy(() -> Files.write(disk.resolve("filler"), new byte[64 << 20]))
                    .hasMessageContaining("No space");
            writer.writeUntil(entries, failure);
            assertThat(Tools.result(failure).getMessage())
                    .containsAnyOf("disk.critical", "No space", "Raft log failed");
        }
        Files.delete(disk.resolve("filler"));
        writer.requireAllAfterRestart(builder);
    }

    private void fillHeap() throws Exception {
        try (HoldfastNode node = builder.start()) {
            try (HoldfastClient client = node.client().connect()) {
                writer.begin(client);
            }
            keepHeapFull();
            assertThat(Tools.result(failure)).hasCauseInstanceOf(OutOfMemoryError.class);
        }
    }

    private static void keepHeapFull() throws InterruptedException {
        Object[] chain = null;
        for (int failures = 0; failures < 10; ) {
            try {
                chain = new Object[] {chain, new byte[(1 << 18) >> Math.min(18, 3 * failures)]};
            } catch (OutOfMemoryError e) {
                failures++;
                Thread.sleep(200);
            }
        }
    }

    private void restart(int starts) throws Exception {
        List<Object> globals = globalState();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        try (HoldfastNode node = builder.start()) {
            browse(node);
        }
        assertThat(threadsApartFrom(threads)).as("threads right after close").isEmpty();
        assertThat(globalState()).isEqualTo(globals);

        List<Use> uses = new ArrayList<>();
        for (int start = 0; start < starts; start++) {
            try (HoldfastNode node = builder.start();
                    HoldfastClient client = node.client().connect()) {
                assertThat(writer.begin(client).size()).isEqualTo(start + 1);
                browse(node);
                Tools.holdfast(disk.resolve("node/holdfast.yaml"), "snapshot", "n1"); // starts a timer of Ratis
            }
            uses.add(Use.now());
        }
        Use warm = uses.get(starts / 5);
        Use last = uses.get(starts - 1);
        System.out.println("after a fifth of the starts " + warm + ", at the end " + last);
        assertThat(last.descriptors() - warm.descriptors()).isLessThan(20); // a leak would add 40
        assertThat(last.heapMebibytes() - warm.heapMebibytes()).isLessThan(8);
        assertThat(last.residentMebibytes() - warm.residentMebibytes()).isLessThan(40);
    }

    /** Requests the pages that start threads. */
    private static void browse(HoldfastNode node) throws IOException {
        for (String path : List.of("/", "/metrics", "/api/v1/objects", "/v1/openapi.json")) {
            assertThat(Tools.page(node, path)).startsWith("HTTP/1.1 200");
        }
        for (String path : List.of("/v1/sessions/open", "/v1/objects/names")) {
            assertThat(Tools.post(node, path, "{}")).startsWith("HTTP/1.1 200");
        }
    }

    private static List<Object> globalState() {
        var _ = TimeZone.getDefault(); // sets a property
        return List.of(
                ManagementFactory.getPlatformMBeanServer().queryNames(null, null),
                List.of(Security.getProviders()),
                Optional.ofNullable(Thread.getDefaultUncaughtExceptionHandler()),
                List.of(Logger.getLogger("").getHandlers()),
                Map.copyOf(System.getProperties()));
    }

    private record Use(long descriptors, long heapMebibytes, long residentMebibytes) {
        static Use now() throws IOException {
            long descriptors;
            try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) { // first: the collector closes files
                descriptors = open.count();
            }
            System.gc();
            String resident =
                    Files.readString(Path.of("/proc/self/status")).replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1");
            return new Use(
                    descriptors,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
                    Long.parseLong(resident) >> 10);
        }
    }
}
