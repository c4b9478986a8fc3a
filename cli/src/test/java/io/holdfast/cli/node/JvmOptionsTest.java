// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** Runs a JVM with the options of a node. */
@Timeout(120)
class JvmOptionsTest {
    /** More than a node without an archive of classes has after its warm-up. */
    private static final long METADATA_BYTES = 160L << 20;

    @Test
    void loadingClasses_startsNoFullCollection() throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(NodeLaunch.readOptions(".."));
        command.addAll(List.of("-Xlog:gc", "-cp", System.getProperty("java.class.path"), Loader.class.getName()));

        Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> output = jvm.inputReader().lines().toList();

        assertThat(jvm.waitFor()).as("%s", output).isZero();
        assertThat(output).anyMatch(line -> line.contains("[gc")).noneMatch(line -> line.contains("Pause Full"));
    }

    /** Program that keeps copies of a large class. */
    static final class Loader extends ClassLoader {
        public static void main(String[] arguments) throws IOException {
            MemoryPoolMXBean metadata = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getName().equals("Metaspace"))
                    .findFirst()
                    .orElseThrow();
            List<Class<?>> copies = new ArrayList<>();
            try (InputStream file = CommandLine.class.getResourceAsStream("CommandLine.class")) {
                byte[] code = file.readAllBytes();
                while (metadata.getUsage().getUsed() < METADATA_BYTES) {
                    copies.add(new Loader().defineClass(null, code, 0, code.length));
                }
            }
            System.out.println(copies.size() + " copies");
        }
    }
}
