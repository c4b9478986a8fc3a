// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Programs with which an operator uses a node. */
final class Tools {
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private Tools() {}

    /** Runs a command of the command line, which must succeed, and returns its output. */
    static String holdfast(Path config, String... arguments) {
        StringWriter output = new StringWriter();
        int exit = HoldfastCommand.commandLine(arguments[0])
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(Stream.concat(Stream.of(arguments), Stream.of("--config", config.toString()))
                        .toArray(String[]::new));
        assertThat(exit).as(output.toString()).isZero();
        return output.toString();
    }

    static String page(HoldfastNode node, String path) throws IOException {
        return request(node, "GET " + path, "\r\n");
    }

    static String post(HoldfastNode node, String path, String json) throws IOException {
        return request(
                node,
                "POST " + path,
                "Content-Type: application/json\r\nContent-Length: " + json.length() + "\r\n\r\n" + json);
    }

    private static String request(HoldfastNode node, String line, String rest) throws IOException {
        URI console = node.console();
        try (Socket socket = new Socket(console.getHost(), console.getPort())) { // the JDK's clients have threads
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream()
                    .write((line + " HTTP/1.0\r\nHost: " + console.getAuthority() + "\r\n" + rest)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the command of a JVM with the class path of the tests. */
    static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=../../conf/logback-tests.xml",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        return command;
    }

    static <T> T result(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
}
