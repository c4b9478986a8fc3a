// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Folder and loopback ports of one cluster.
 *
 * @param ports three ports for each of three nodes; the first of each node is for clients
 */
record Layout(Path folder, List<Integer> ports) {
    private static final int PORTS_PER_NODE = 3;
    private static final int PROBE_MILLIS = 1_000;

    static Layout in(Path folder) throws IOException {
        return new Layout(
                Files.createDirectories(folder).toAbsolutePath(),
                Stream.generate(FreePorts::next)
                        .map(Endpoint::port)
                        .limit(3 * PORTS_PER_NODE)
                        .toList());
    }

    /** Creates the folder of a run below {@code bench/results}. */
    static Path newResults(String benchmark) throws IOException {
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
        return Files.createDirectories(Path.of("bench/results", benchmark + "-" + time));
    }

    int port(int node, int number) {
        return ports.get(node * PORTS_PER_NODE + number);
    }

    String address(int node, int number) {
        return "127.0.0.1:" + port(node, number);
    }

    /** Returns the texts of the three nodes with a separator between them. */
    static String each(String separator, IntFunction<String> text) {
        return IntStream.range(0, 3).mapToObj(text).collect(Collectors.joining(separator));
    }

    String clientAddresses() {
        return each(",", node -> address(node, 0));
    }

    /** Sends a request to a port, and returns all text until the node disconnects; empty if it does not respond. */
    String probe(int node, int number, String request) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(node, number))) {
            socket.setSoTimeout(PROBE_MILLIS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    String get(int node, int number, String path) {
        return probe(node, number, "GET " + path + " HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n");
    }
}
