// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Program of a {@link ClientProcess}.
 *
 * @param main the class with the main method, whose first two arguments are the cluster's addresses and the client's
 *     name
 * @param heap the size of its heap, as for {@code -Xmx}
 * @param prefix the command that runs it, such as {@code nice}; usually empty
 * @param arguments further arguments
 */
public record Program(Class<?> main, String heap, List<String> prefix, List<String> arguments) {
    private static final String SMALL_HEAP = "128m";
    private static final String NICENESS = "19";

    public Program {
        prefix = List.copyOf(prefix);
        arguments = List.copyOf(arguments);
    }

    /** Returns a program with a heap of 128 MiB. */
    public static Program of(Class<?> main, List<String> arguments) {
        return new Program(main, SMALL_HEAP, List.of(), arguments);
    }

    /** Returns this program with a heap of that size. */
    public Program withHeap(String size) {
        return new Program(main, size, prefix, arguments);
    }

    /** Returns this program with a lower priority than the nodes, as if it ran on another machine. */
    public Program yielding() {
        return behind(List.of("nice", "-n", NICENESS));
    }

    /** Returns this program with a command that runs it. The command must become the program, as {@code exec} does. */
    public Program behind(List<String> command) {
        return new Program(main, heap, command, arguments);
    }

    List<String> command(String addresses, Path folder, String name) {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heap,
                // These override the heap and the collector of JAVA_TOOL_OPTIONS, which would conflict.
                "-Xms" + heap,
                "-XX:-UseG1GC",
                "-XX:-UseParallelGC",
                "-XX:-UseZGC",
                "-XX:-UseShenandoahGC",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dlogback.configurationFile=io/holdfast/conf/logback-tool.xml",
                "-Dholdfast.chaos=" + folder,
                main.getName(),
                addresses,
                name));
        command.addAll(arguments);
        return command;
    }
}
