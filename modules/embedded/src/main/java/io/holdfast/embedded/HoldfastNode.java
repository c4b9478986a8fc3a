// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.node.GuestNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A durable Holdfast node in this JVM. It is the node that {@code holdfast node} runs, so the command line, the
 * console, backups and other clients work with it.
 *
 * <pre>{@code
 * try (HoldfastNode node = HoldfastNode.single(Path.of("holdfast-data"));
 *         HoldfastClient client = node.client().connect()) {
 *     client.dict("settings").put("colour", "blue");
 * }
 * }</pre>
 *
 * <p>The node never ends the JVM, and has no shutdown hook. Its threads are daemons. If the JVM ends without {@link
 * #close}, no acknowledged change is lost. After a fatal error, the node stops to vote and to answer, closes itself,
 * and calls {@link HoldfastNodeBuilder#onFailure}.
 *
 * <p>Thread-safe.
 */
public final class HoldfastNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HoldfastNode.class);
    private static final Duration POLL = Duration.ofMillis(10);

    private final NodeConfig config;
    private final SharedThreads shared;
    private final GuestNode guest;
    private final CompletableFuture<@Nullable Void> ready = new CompletableFuture<>();

    HoldfastNode(NodeConfig config, SharedThreads shared, GuestNode guest) {
        this.config = config;
        this.shared = shared;
        this.guest = guest;
    }

    /**
     * Starts a cluster of one node, and blocks until it serves; see {@link HoldfastNodeBuilder#single}.
     *
     * @throws HoldfastNodeException if it does not start
     */
    public static HoldfastNode single(Path directory) {
        return builder().single(directory).start();
    }

    /** Returns a builder for a member of a cluster, or for a single node with other settings than the defaults. */
    public static HoldfastNodeBuilder builder() {
        return new HoldfastNodeBuilder();
    }

    /** Returns the name of this node. */
    public String name() {
        return config.self().name();
    }

    /** Returns the client addresses of all nodes in the configuration, separated by commas. */
    public String connectString() {
        return config.members().stream()
                .map(member -> member.advertised().client().toString())
                .collect(Collectors.joining(","));
    }

    /**
     * Returns a new builder of a client with the {@linkplain #connectString addresses of the cluster}. Add TLS and
     * credentials if the cluster requires them. Close the client before this node.
     */
    public HoldfastClientBuilder client() {
        return HoldfastClient.builder().addresses(connectString());
    }

    /** Returns the URL of this node's console, health and metrics, without a path. */
    public URI console() {
        return URI.create(config.security().url(config.self().advertised().http()));
    }

    /** Returns whether this node is a member, has a leader, and has caught up. Does not block. */
    public boolean isReady() {
        return !guest.isStopping()
                && guest.node().notReady().isEmpty()
                && (!guest.node().isAlone() || guest.node().isServing());
    }

    /**
     * Returns a future that completes when this node {@linkplain #isReady is ready} for the first time. That needs a
     * majority, and all members for a new cluster. It fails with a {@link HoldfastNodeException} if the node stops
     * earlier. Dependent actions may block. Cancelling the future does not affect the node.
     */
    public CompletableFuture<@Nullable Void> ready() {
        return ready.copy();
    }

    /** Returns the fatal error that has stopped this node; empty if there was none. Does not block. */
    public Optional<HoldfastNodeException> failure() {
        return guest.failure()
                .map(failure -> new HoldfastNodeException(
                        "The node " + name() + " has stopped itself: " + failure.reason()
                                + (failure.cause() == null ? "" : " (" + failure.cause() + ")"),
                        failure.cause()));
    }

    /** Blocks until the node is ready or stops, and completes the future. */
    void watchStart() {
        while (!isReady()) {
            if (guest.isStopping()) {
                ready.completeExceptionally(failure()
                        .orElseGet(() -> new HoldfastNodeException(
                                "The node " + name() + " was closed before it was ready", null)));
                return;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        ready.complete(null);
    }

    /** Passes the fatal error to the application, which need not close the node. */
    void report(Consumer<? super HoldfastNodeException> handler) {
        try {
            failure().ifPresent(handler);
        } catch (RuntimeException e) {
            LOG.error("onFailure has failed node={}", name(), e);
        } finally {
            close();
        }
    }

    /**
     * Transfers leadership, stops the node, and frees its ports, its directory and its threads. The data stays. Blocks
     * for about a second, and at most for 30 s if the disk hangs. Ignores interrupts. Idempotent.
     */
    @Override
    public void close() {
        guest.close();
        shared.release();
        guest.awaitThreads();
    }

    @Override
    public String toString() {
        String problem = guest.isStopping() ? "stopped" : guest.node().notReady();
        return "HoldfastNode[" + name() + ", " + config.self().client() + ", " + (problem.isEmpty() ? "ready" : problem)
                + "]";
    }
}
