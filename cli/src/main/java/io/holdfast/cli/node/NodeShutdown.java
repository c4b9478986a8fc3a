// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.Signal;
import io.holdfast.server.node.Node;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node when its process receives a signal. The node transfers leadership, completes the requests in flight, and
 * ends within five seconds, because the sender of the signal may kill the process soon.
 */
final class NodeShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(NodeShutdown.class);
    private static final long LIMIT_MILLIS = TimeUnit.SECONDS.toMillis(5);

    private final Node node;
    private final Runnable afterClose;
    private volatile boolean endedByItself;

    private NodeShutdown(Node node, Runnable afterClose) {
        this.node = node;
        this.afterClose = afterClose;
    }

    /** Wait before the start of a node. */
    interface Wait {
        void run() throws InterruptedException;
    }

    /** Runs a wait. A signal meanwhile ends the process at once, and is no failure. */
    static void beforeStart(Wait wait) throws InterruptedException {
        Thread hook = new Thread(
                () -> {
                    LOG.info("signal received before the start, stopped");
                    Runtime.getRuntime().halt(ExitCode.OK);
                },
                "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            wait.run();
        } finally {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }

    static NodeShutdown onSignal(Node node, Runnable afterClose) {
        NodeShutdown shutdown = new NodeShutdown(node, afterClose);
        Runtime.getRuntime().addShutdownHook(new Thread(shutdown::stop, "shutdown"));
        return shutdown;
    }

    /**
     * Lets SIGTERM wait while the majority needs the node, if the Helm chart asks for that. The kubelet bounds the
     * wait. The chart sets a property, because the image of an earlier release would refuse an unknown flag.
     */
    void keepMajorityIfAsked() {
        Long pauseSeconds = Long.getLong("holdfast.keep-majority");
        if (pauseSeconds != null) {
            Signal.named("TERM")
                    .ifPresent(term -> term.handle(() -> {
                        node.awaitDispensable(Duration.ofSeconds(pauseSeconds));
                        System.exit(ExitCode.OK);
                    }));
        }
    }

    /** Notes that the node has ended without a signal. Nothing is left to stop, and the process has failed. */
    void nodeEndedByItself() {
        endedByItself = true;
    }

    private void stop() {
        if (endedByItself) {
            return;
        }
        LOG.info("signal received, stopping");
        Thread closing = new Thread(this::close, "closing");
        closing.setDaemon(true);
        closing.start();
        try {
            closing.join(LIMIT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closing.isAlive()) {
            LOG.warn("node not closed in time, stopping; no acknowledged data is lost millis={}", LIMIT_MILLIS);
            Runtime.getRuntime().halt(ExitCode.FAILED);
        }
        LOG.info("stopped");
        // A requested stop is not a failure. Without this call, the exit code would be that of the signal (143).
        Runtime.getRuntime().halt(ExitCode.OK);
    }

    private void close() {
        try {
            node.close();
            afterClose.run();
        } catch (Exception e) {
            LOG.error("closing the node failed; no acknowledged data is lost", e);
        }
    }
}
