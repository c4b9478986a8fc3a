// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.DriverMain;
import io.holdfast.chaos.cluster.Children;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Process with a {@link DriverMain}. */
final class DriverProcess implements AutoCloseable {
    /**
     * Time after which a request has failed. The longest window of {@link OrdinaryUse} has 19 minutes, and Hazelcast
     * frees the lock of a failed holder after five.
     */
    private static final long TIMEOUT_MINUTES = 20;

    final Process process;
    private final Path log;

    DriverProcess(Product product, Layout at) {
        this(product.driver(at), at);
    }

    DriverProcess(ProcessBuilder driver, Layout at) {
        log = at.folder().resolve("client.log");
        process = Children.start(
                driver.directory(at.folder().toFile()).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())));
    }

    /** Sends a request, and waits for its reply. */
    String request(String line) throws IOException {
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        var _ = answered.orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .exceptionally(late -> process.toHandle().destroyForcibly());
        try {
            process.outputWriter().append(line).append('\n').flush();
            return process.inputReader()
                    .lines()
                    .filter(reply -> reply.startsWith(DriverMain.REPLY))
                    .findFirst()
                    .orElseThrow(EOFException::new)
                    .substring(DriverMain.REPLY.length());
        } catch (IOException | UncheckedIOException e) {
            throw new IOException("the client failed or timed out at '" + line + "'; its log is " + log, e);
        } finally {
            answered.complete(true);
        }
    }

    @Override
    public void close() {
        Children.kill9(process);
    }
}
