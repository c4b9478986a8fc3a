// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A program in its own process, which can be killed or frozen. It receives lines and answers them. */
final class OtherProcess implements AutoCloseable {
    private static final String ANSWER = "> ";

    private final Process process;
    private final BufferedReader answers;

    private OtherProcess(Process process) {
        this.process = process;
        this.answers = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Starts the process, which has answered {@code ready} when this method returns. */
    static OtherProcess start(Class<?> program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        command.addAll(List.of(arguments));
        OtherProcess started = new OtherProcess(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        started.expect("ready");
        return started;
    }

    /** Sends an answer to the parent process. */
    static void say(String answer) {
        System.out.println(ANSWER + answer);
    }

    private void expect(String expected) throws IOException {
        String answer = answer();
        if (!expected.equals(answer)) {
            process.destroyForcibly();
            throw new IllegalStateException("The process said " + answer + " and not " + expected);
        }
    }

    void kill9() {
        process.destroyForcibly();
    }

    void freeze() throws Exception {
        signal("STOP");
    }

    void thaw() throws Exception {
        signal("CONT");
    }

    private void signal(String name) throws Exception {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
    }

    /** Sends a line to the process, and returns its answer. */
    String ask(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        return answer();
    }

    /** Returns the next answer, or null if the process has ended. Skips its log lines. */
    private String answer() throws IOException {
        String line = answers.readLine();
        while (line != null && !line.startsWith(ANSWER)) {
            System.out.println("other process: " + line);
            line = answers.readLine();
        }
        return line == null ? null : line.substring(ANSWER.length());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
