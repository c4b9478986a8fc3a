// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.internal.command.ClientContext;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.concurrent.ClientThreads;
import io.holdfast.client.internal.session.ClusterRoutes;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.v1.Subscribed;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches of a client, and their threads. A client without watches has none of these threads.
 *
 * <pre>
 * node ─► WatchCall ─► WatchBuffer ─► PulledWatch: the thread of the program
 *         (transport)              └► PushedWatch: the client's own threads; listeners, subscribers and caches
 * </pre>
 *
 * <p>Watches have their own transport, so that their events delay no call and no keep-alive. The control thread moves
 * them between nodes ({@link WatchDriver}), and renews their feeds ({@link Feeds}). It runs no code of the application.
 */
public final class Watches implements AutoCloseable {
    /** Bytes that a node may send for a watch before the client has read them. */
    public static final int WINDOW_BYTES = WatchBuffer.MOST_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);
    private static final int TICK_MILLIS = 200;
    private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final WatchBuffer.End CLIENT_CLOSED = new WatchBuffer.End(SessionKeeper::closedException, false);

    private final ClientContext client;
    private final SessionKeeper keeper;
    private final Subscriptions subscriptions;
    private final ClientThreads controlThread = new ClientThreads(null);
    private final ScheduledThreadPoolExecutor control;
    private final Executor consumers;
    private final Set<WatchDriver> running = ConcurrentHashMap.newKeySet();
    private final Set<WatchBuffer> unfinished = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    // The following fields are used only by the control thread.
    private final WatchLinks links;
    private final Feeds feeds;
    private @Nullable ClusterRoutes known;
    private List<Route> routes = List.of();
    private boolean isTicking;

    /**
     * Creates the watches of a client. {@link #of} then finds them.
     *
     * @param executor the executor of the client, without guards
     * @param transport creates the transport of the watches
     */
    public static Watches create(CommandExecutor executor, String clientName, Supplier<Channels> transport) {
        return executor.client().state(Watches.class, () -> new Watches(executor, clientName, transport));
    }

    private Watches(CommandExecutor executor, String clientName, Supplier<Channels> transport) {
        this.client = executor.client();
        this.keeper = client.keeper();
        this.subscriptions = new Subscriptions(executor);
        this.control = new ScheduledThreadPoolExecutor(1, controlThread.named("holdfast-watches-" + clientName));
        control.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.consumers = executor.callbacks().ownThreads();
        this.links = new WatchLinks(transport);
        this.feeds = new Feeds(keeper, this::post);
    }

    /** Returns the watches of the executor's client. */
    public static Watches of(CommandExecutor executor) {
        return executor.client().state(Watches.class, () -> {
            throw new IllegalStateException("The client was created without watches");
        });
    }

    static int ticksOf(int seconds) {
        return seconds * 1_000 / TICK_MILLIS;
    }

    /** Returns the requests that precede a watch. */
    public Subscriptions subscriptions() {
        return subscriptions;
    }

    /** Returns the threads for listeners. Tasks may block, and each caller must bound its tasks. */
    public Executor consumers() {
        return consumers;
    }

    /** Starts a watch whose batches go to a sink. Blocks until the cluster keeps the changes. */
    public PushedWatch push(WatchSpec spec, PushedWatch.Sink sink) {
        return push(start(spec, subscriptions.begin(spec)), sink, Long.MAX_VALUE);
    }

    PushedWatch push(WatchDriver watch, PushedWatch.Sink sink, long demand) {
        // A consumer without demand still has batches after its watch has ended, and must learn of the client's end.
        unfinished.add(watch.buffer);
        PushedWatch pushed = new PushedWatch(watch, sink, consumers, () -> unfinished.remove(watch.buffer));
        if (closed) {
            watch.buffer.end(CLIENT_CLOSED, true);
        }
        pushed.begin(demand);
        return pushed;
    }

    /** Starts to receive the events of a watch. Does not block. */
    WatchDriver start(WatchSpec spec, Subscriptions.Start start) {
        WatchDriver watch = new WatchDriver(this, spec, start.after());
        running.add(watch);
        if (closed) { // checked after the watch was added, so that either this method or close() ends it
            watch.buffer.end(CLIENT_CLOSED, true);
        } else {
            post(() -> begin(watch, start.subscribed()));
        }
        return watch;
    }

    private void begin(WatchDriver watch, Subscribed subscribed) {
        if (running.contains(watch)) {
            feeds.add(watch, subscribed);
            tickSoon();
            updateRoutes();
            watch.begin();
        }
    }

    /** Releases the call and the feed of a watch. Any thread may call this method. */
    void ended(WatchDriver watch) {
        running.remove(watch);
        post(() -> {
            watch.leave(false);
            feeds.remove(watch);
        });
    }

    // ---- the control thread -------------------------------------------------------------------------

    /** Runs a task on the control thread, or never after {@link #close}. */
    void post(Runnable task) {
        schedule(task, 0);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task handles its errors
    private void schedule(Runnable task, long millis) {
        try {
            control.schedule(() -> runUnlessClosed(task), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("task rejected after shutdown", e);
        }
    }

    private void runUnlessClosed(Runnable task) {
        try {
            synchronized (links) { // only close() competes
                if (!closed) {
                    task.run();
                }
            }
        } catch (Throwable e) { // a later tick finds each watch that has no working call
            LOG.error("internal error; the watches continue if possible, please report this", e);
        }
    }

    private void tickSoon() {
        if (!isTicking) {
            schedule(this::tick, TICK_MILLIS);
            isTicking = true;
        }
    }

    private void tick() {
        isTicking = false;
        if (!feeds.isEmpty() || !links.isEmpty()) {
            tickSoon();
            updateRoutes();
            links.tick();
            feeds.tick();
        }
    }

    private void updateRoutes() {
        ClusterRoutes current = keeper.routes();
        if (!current.equals(known)) {
            known = current;
            routes = current.forWatches();
        }
    }

    /** Returns the routes to the nodes, beginning with that to the leader. */
    List<Route> routes() {
        return routes;
    }

    boolean hasLeader() {
        return keeper.state() == SessionState.CONNECTED;
    }

    String clusterId() {
        return keeper.cluster().id();
    }

    WatchPosition position(long revision) {
        return new WatchPosition(clusterId(), revision);
    }

    ClientContext client() {
        return client;
    }

    WatchLinks links() {
        return links;
    }

    Feeds feeds() {
        return feeds;
    }

    /** Ends all watches. */
    @Override
    public void close() {
        closed = true;
        running.forEach(watch -> watch.buffer.end(CLIENT_CLOSED, true));
        unfinished.forEach(buffer -> buffer.end(CLIENT_CLOSED, true));
        control.shutdown();
        var _ = controlThread.awaitEnd(CLOSE_NANOS);
        synchronized (links) {
            links.close();
        }
    }
}
