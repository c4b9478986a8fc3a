// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.connection.ClientConnection;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.StateListener;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.HistoryState;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Serves the watches of a node, whether it leads or not. The applying thread only adds to the {@link RecentBatches} and
 * wakes the {@link WatchLoop}s, so its work does not depend on the watchers. Safe for any thread.
 */
public final class Watches implements StateListener, AutoCloseable {
    /** Staleness above which a node ends its watches, unless an election may take longer. */
    private static final long STALENESS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final WatchContext context;
    private final ExecutorService reader;
    private final Map<ScheduledExecutorService, WatchLoop> loops = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public Watches(NodeConfig config, WatchedNode node, AuditLog audit, MeterRegistry registry) {
        this(
                config,
                node,
                audit,
                registry,
                NodeThreads.pool("history-" + config.self().name(), 1, Duration.ofSeconds(10)),
                System::nanoTime);
    }

    /** @param reader the thread that reads the store */
    Watches(
            NodeConfig config,
            WatchedNode node,
            AuditLog audit,
            MeterRegistry registry,
            ExecutorService reader,
            LongSupplier nanoTime) {
        WatchLimits limits = new WatchLimits(
                config.limits().counts().watches(),
                config.security().quotas().watchesPerUser(),
                new LimitMetrics(registry));
        WatchMetrics metrics = new WatchMetrics(registry, limits);
        this.reader = reader;
        this.context = new WatchContext(
                node,
                new RecentBatches(),
                new HistoryPages(node, reader, metrics),
                limits,
                metrics,
                audit,
                Math.max(STALENESS_NANOS, 2 * config.raft().electionMax().toNanos()),
                nanoTime);
    }

    /**
     * Returns the gRPC service.
     *
     * @param caller returns the authenticated caller of the call that the current thread starts
     */
    public ServerServiceDefinition service(Supplier<Login> caller) {
        return WatchMethod.bind((call, headers) -> {
            ClientConnection connection =
                    Objects.requireNonNull(ClientConnections.ofThisCall()).connection();
            return open(call, caller.get(), connection, connection.eventLoop());
        });
    }

    /** Serves one watch. All methods of the call run on the event loop. */
    public ServerCall.Listener<WatchRequest> open(
            ServerCall<?, byte[]> call, Login login, Object connection, ScheduledExecutorService eventLoop) {
        WatchLoop loop = loops.computeIfAbsent(eventLoop, absent -> new WatchLoop(eventLoop, context));
        if (closed) {
            loop.close();
        }
        return new WatchCall(call, login, connection, loop, context);
    }

    @Override
    public void loaded(HistoryState state) {
        context.recent().reset(state);
        wake(state, true);
    }

    @Override
    public void applied(HistoryState state, List<Batch> batches) {
        if (batches.isEmpty() || hasCalls()) {
            context.recent().append(state, batches);
        } else { // a later watcher finds these batches in the store
            context.recent().reset(state);
        }
        wake(state, !batches.isEmpty());
    }

    private boolean hasCalls() {
        for (WatchLoop loop : loops.values()) {
            if (loop.hasCalls()) {
                return true;
            }
        }
        return false;
    }

    private void wake(HistoryState state, boolean hasEvents) {
        for (WatchLoop loop : loops.values()) {
            loop.advanced(state.revision(), hasEvents);
        }
    }

    /** Returns the number of open watches. */
    public int count() {
        return context.limits().open();
    }

    /** Returns the number of open watches of a feed. */
    public int countOf(Feed feed) {
        return context.limits().feeds.count(feed);
    }

    /** Ends all watches, so that their clients continue on other nodes. It does not block. */
    @Override
    public void close() {
        closed = true;
        loops.values().forEach(WatchLoop::close);
        reader.shutdownNow();
    }
}
