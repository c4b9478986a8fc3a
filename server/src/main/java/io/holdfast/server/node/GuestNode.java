// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.admission.Admission;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.threads.ThreadScope;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Node in a JVM that it does not own, and must not halt. Safe for any thread.
 *
 * <p>After a fatal error, the thread that has failed isolates the node, the owner thread closes it, and the supervisor
 * thread calls the handler. Both exist from the start, because a JVM without memory cannot create them. They are two,
 * because closing may hang on the disk that has failed.
 */
public final class GuestNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GuestNode.class);

    /** Maximum wait of a caller for the end. The folder stays locked until the node has really closed. */
    private static final long CLOSE_SECONDS = 20;

    private static final int ROOM_BYTES = 4 << 20;
    private static final Duration THREADS_PATIENCE = Duration.ofSeconds(3);

    private final NodeConfig config;
    private final ThreadScope scope;
    private final Thread owner;
    private final Thread supervisor;
    private final CompletableFuture<Node> started = new CompletableFuture<>();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    private volatile @Nullable Node node;
    private volatile @Nullable String reason;
    private volatile @Nullable Throwable cause;

    /** Fatal error of a node. The cause is null if no exception has caused it. */
    public record Failure(String reason, @Nullable Throwable cause) {}

    private GuestNode(NodeConfig config, Consumer<Failure> onFailure) {
        String name = config.self().name();
        String failed = "a thread has failed"; // the first use of a literal needs heap
        this.config = config;
        this.scope = new ThreadScope("holdfast-" + name, error -> fail(failed, error));
        this.owner = NodeThreads.create(scope, "owner-" + name, this::own);
        this.supervisor = NodeThreads.create("supervisor-" + name, () -> supervise(onFailure));
    }

    /**
     * Starts a node, and returns when its ports are open.
     *
     * @param onFailure runs once after a fatal error has stopped the node; it may block, and close the node
     */
    public static GuestNode start(NodeConfig config, Consumer<Failure> onFailure) throws NodeStartException {
        GuestNode guest = new GuestNode(config, onFailure);
        guest.owner.start();
        preload();
        try {
            guest.started.join();
        } catch (CompletionException e) {
            guest.scope.awaitThreads(THREADS_PATIENCE);
            if (e.getCause() instanceof NodeStartException refusal) {
                throw refusal;
            }
            throw new NodeStartException(String.valueOf(e.getCause()), e);
        }
        guest.supervisor.start();
        return guest;
    }

    /** Loads libraries on the thread that would only wait, while the owner loads RocksDB. */
    private static void preload() {
        Admission.loadDescriptors();
        var _ = Epoll.isAvailable();
        var _ = ManagementFactory.getPlatformMBeanServer();
    }

    private void own() {
        try {
            Node running = Node.start(config, this::fail);
            node = running;
            started.complete(running);
            Closing.step(() -> {
                Uninterruptibles.awaitUninterruptibly(stopping);
                if (reason != null) {
                    running.isolate(); // the thread that has failed may have been too early, or without memory
                }
                if (cause instanceof OutOfMemoryError) { // Ratis cannot repeat its closing, so wait for room
                    var _ = new byte[ROOM_BYTES];
                }
                running.close(Duration.ofDays(1));
            });
        } catch (NodeStartException | RuntimeException | Error e) {
            started.completeExceptionally(e);
        } finally {
            scope.end();
        }
    }

    private void fail(String why, @Nullable Throwable error) {
        if (Thread.currentThread() == owner && node == null) {
            throw new ConfigException(why); // ends the start
        }
        synchronized (this) {
            if (reason == null && stopping.getCount() > 0) {
                cause = error;
                reason = why;
            }
        }
        try {
            Node running = node;
            if (running != null) {
                running.isolate();
            }
        } finally {
            stopping.countDown();
        }
    }

    private void supervise(Consumer<Failure> onFailure) {
        String name = config.self().name();
        Closing.step(() -> {
            Uninterruptibles.awaitUninterruptibly(stopping);
            Uninterruptibles.joinUninterruptibly(owner, CLOSE_SECONDS, TimeUnit.SECONDS);
            if (owner.isAlive()) {
                LOG.warn("node not closed in time; its folder stays locked node={} seconds={}", name, CLOSE_SECONDS);
                node().isolate();
            }
            if (reason != null) {
                LOG.error("fatal error, stopped node={} reason={}", name, reason, cause);
            }
        });
        stopped.countDown();
        failure().ifPresent(onFailure);
    }

    /** Returns the node, also after it has stopped. */
    public Node node() {
        return started.join();
    }

    /** Returns the first fatal error; empty if there was none before {@link #close}. */
    public Optional<Failure> failure() {
        return Optional.ofNullable(reason).map(why -> new Failure(why, cause));
    }

    /** Returns whether the node has failed, or a call of {@link #close} has begun. */
    public boolean isStopping() {
        return stopping.getCount() == 0;
    }

    /** Closes the node, and waits until its ports and its folder are free. Never waits for the handler. */
    @Override
    public void close() {
        stopping.countDown();
        Uninterruptibles.awaitUninterruptibly(stopped);
    }

    /** Waits for the last threads of a closed node. One of Netty stays for a second. */
    public void awaitThreads() {
        scope.awaitThreads(THREADS_PATIENCE);
    }
}
