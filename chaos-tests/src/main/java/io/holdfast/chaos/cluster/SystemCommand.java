// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs commands of the operating system, such as {@code ip} and {@code kill}. */
public final class SystemCommand {
    private SystemCommand() {}

    /**
     * Runs a command, waits until it ends, and returns its output.
     *
     * @throws IOException if there is no such command or it fails; the message has its output
     */
    public static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (process.waitFor() != 0) {
                throw new IOException(String.join(" ", command) + ": " + output.strip());
            }
            return output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
