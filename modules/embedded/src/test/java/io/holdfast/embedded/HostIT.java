// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.client.HoldfastClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs each scenario of {@link Host} in a JVM of its own, which must end by itself. */
@EnabledOnOs(OS.LINUX)
class HostIT {
    @TempDir
    Path folder;

    @Test
    void close_leavesNothingBehind() throws Exception {
        run(List.of(), "1");
    }

    @Test
    @Tag("nightly")
    void fiftyStartsAndCloses_leaveNothingBehind() throws Exception {
        run(List.of(), "50");
    }

    @Test
    @Tag("nightly")
    void fullHeap_stopsOnlyTheNode() throws Exception {
        run(List.of(), "heap");

        try (HoldfastNode node = HoldfastNode.single(folder.resolve("disk/node"));
                HoldfastClient client = node.client().connect()) {
            assertThat(client.dict("entries").size()).isOne();
        }
    }

    @Test
    @Tag("nightly")
    void fullDisk_stopsOnlyTheNode() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "unshare -rm true").start().waitFor() == 0, "needs user namespaces");
        run(
                List.of(
                        "unshare",
                        "-rm",
                        "sh",
                        "-c",
                        "mount -t tmpfs -o size=64m none \"$0\" && exec \"$@\"",
                        folder.resolve("disk").toString()),
                "disk");
    }

    private void run(List<String> wrapper, String scenario) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Path log = folder.resolve("host.log");
        List<String> command = new ArrayList<>(wrapper);
        // With a heap that is resident from the start, only native memory can grow.
        command.addAll(Tools.java(
                "-Xms160m",
                "-Xmx160m",
                "-XX:+UseSerialGC",
                "-XX:+AlwaysPreTouch",
                "-Djava.io.tmpdir=" + temporary,
                Host.class.getName(),
                scenario,
                Files.createDirectory(folder.resolve("disk")).toString()));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("MALLOC_MMAP_THRESHOLD_", "131072"); // glibc then returns large blocks at once
        Process host = builder.start();
        try {
            boolean hasEnded = host.waitFor(5, TimeUnit.MINUTES);
            System.out.print(Files.readString(log));
            assertThat(hasEnded).isTrue();
            assertThat(host.exitValue()).isZero();
            assertThat(temporary).isEmptyDirectory();
        } finally {
            host.destroyForcibly();
        }
    }
}
