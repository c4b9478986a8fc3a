// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.session.ClusterRoutes;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.StaleReadAnswer;
import io.holdfast.protocol.v1.StaleReadRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes stale reads. It asks the known nodes in turn, until one answers that knows the object and its own staleness.
 * If a node has reached its limit of stale reads, and no other node answers, it asks again for up to 2 s.
 */
public final class StaleReads implements AutoCloseable {
    private static final long MOST_MILLIS = 2_000;
    private static final long MOST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Duration of a failure after which its route comes last, and the time for which it does. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long LAST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Supplier<Channels> factory;
    private final SessionKeeper keeper;
    private final Map<Route, Node> open = new ConcurrentHashMap<>();
    private final Map<Route, Long> timedOutAt = new ConcurrentHashMap<>();
    private final AtomicInteger turn = new AtomicInteger();
    private volatile boolean closed;

    /** Null before the first read. Guarded by this object. */
    private @Nullable Channels channels;

    /** A node with an open channel. */
    private record Node(Channels channels, ManagedChannel channel, ConnectProgress progress) {
        /** Returns the reason why a call to the node has failed. */
        String failure(Status status) {
            boolean isOpen = channel.getState(false) == ConnectivityState.READY;
            return channels.failure(status, isOpen ? ConnectProgress.Step.OPEN : progress.step());
        }
    }

    /** Results of the nodes that have not answered in one round. */
    private static final class Failures {
        final Set<String> clusters = new LinkedHashSet<>();
        final List<String> reasons = new ArrayList<>();
        /** True if a node was busy, or a new channel may have newer credentials. */
        boolean mayPass;
    }

    /**
     * Creates the stale reads of a client.
     *
     * @param factory creates the transport for the first read. On the session's event loop, the classes of gRPC and
     *     large answers would delay keep-alives.
     * @param keeper provides the addresses of the nodes and the cluster of the client
     */
    public StaleReads(Supplier<Channels> factory, SessionKeeper keeper) {
        this.factory = factory;
        this.keeper = keeper;
    }

    <T extends @Nullable Object> StaleAnswer<T> query(TypedQuery<T> query) {
        StaleReadAnswer read =
                read(StaleReadRequest.newBuilder().setQuery(query.query()).build());
        return new StaleAnswer<>(
                query.reader().apply(new Completion.QueryAnswer(read.getAnswer()).answer()),
                Duration.ofNanos(read.getAgeNanos()),
                read.getAppliedIndex());
    }

    private StaleReadAnswer read(StaleReadRequest request) {
        long begun = System.nanoTime();
        while (true) {
            Failures failures = new Failures();
            for (Route route : routes()) {
                StaleReadAnswer read = readAt(route, request, failures);
                if (read != null) {
                    return read;
                }
            }
            if (!failures.mayPass || System.nanoTime() - begun > TimeUnit.MILLISECONDS.toNanos(MOST_MILLIS)) {
                throw keeper.cluster().unread(failures.clusters, String.join("; ", failures.reasons));
            }
            pause();
        }
    }

    /** Returns the routes in the order in which this read tries them. */
    private List<Route> routes() {
        ClusterRoutes known = keeper.routes();
        List<Route> routes = new ArrayList<>(known.forReads());
        Collections.rotate(routes, -Math.floorMod(turn.getAndIncrement(), routes.size()));
        routes.addAll(known.reserveForReads());
        if (!timedOutAt.isEmpty()) {
            long now = System.nanoTime();
            timedOutAt.values().removeIf(at -> now - at > LAST_NANOS);
            Set<Route> last = Set.copyOf(timedOutAt.keySet());
            routes.sort(Comparator.comparing(last::contains));
        }
        return routes;
    }

    /** Returns the answer of a node. Returns null if it has no usable one, and records the reason. */
    private @Nullable StaleReadAnswer readAt(Route route, StaleReadRequest request, Failures failures) {
        boolean isReused = open.containsKey(route);
        Node node;
        try {
            node = node(route);
        } catch (IllegalArgumentException e) {
            failures.reasons.add(route + ": " + e.getMessage());
            return null;
        }
        long begun = System.nanoTime();
        try {
            StaleReadAnswer read = answer(node, request);
            String why = rejectionReason(read);
            if (why.isEmpty()) {
                return read;
            }
            failures.clusters.add(read.getCluster());
            failures.reasons.add(route + ": " + why);
        } catch (StatusRuntimeException e) {
            failures.reasons.add(route + ": " + node.failure(e.getStatus()) + " ("
                    + Timeouts.words(System.nanoTime() - begun) + ")");
            if (e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                failures.mayPass = true;
            } else {
                failures.mayPass |= isReused && e.getStatus().getCode() == Status.Code.UNAUTHENTICATED;
                node.progress().passOver();
                forget(route);
            }
            if (System.nanoTime() - begun > SLOW_NANOS) {
                timedOutAt.put(route, System.nanoTime());
            }
        }
        return null;
    }

    /** Waits for a random time, so that refused callers do not return together. Keeps the interrupt status. */
    private static void pause() {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MOST_PAUSE_NANOS));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the answer. An interrupt does not end the wait, and the interrupt status is kept. */
    private static StaleReadAnswer answer(Node node, StaleReadRequest request) {
        Future<StaleReadAnswer> answer = AdminGrpc.newFutureStub(node.channel())
                .withDeadlineAfter(MOST_MILLIS, TimeUnit.MILLISECONDS)
                .staleRead(request);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return answer.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    throw Status.fromThrowable(e).asRuntimeException();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns the reason why an answer cannot be used, or an empty string if it can. */
    private String rejectionReason(StaleReadAnswer read) {
        if (keeper.cluster().isOther(read.getCluster())) {
            return "a node of another cluster answers, " + read.getCluster();
        }
        if (!read.hasAgeNanos()) {
            return "it has not caught up since it started";
        }
        // The object exists, because the client has opened it. So the node has not applied its creation yet.
        return read.getAnswer().getRefused().getCode() == RefusalCode.NO_SUCH_OBJECT
                ? "it has not applied the creation of the object yet"
                : "";
    }

    private Node node(Route route) {
        Node node = open.computeIfAbsent(route, this::open);
        if (closed) { // checked after the channel was added, so that either this method or close() shuts it down
            forget(route);
            throw SessionKeeper.closedException();
        }
        return node;
    }

    private Node open(Route route) {
        ConnectProgress progress = new ConnectProgress();
        Channels transport = transport();
        return new Node(transport, transport.open(route, progress), progress);
    }

    private synchronized Channels transport() {
        if (closed) {
            throw SessionKeeper.closedException();
        }
        if (channels == null) {
            channels = factory.get();
        }
        return channels;
    }

    /** Closes a channel that has failed, because it would delay further attempts by its own backoff. */
    private void forget(Route route) {
        Node failed = open.remove(route);
        if (failed != null) {
            failed.channel().shutdown();
        }
    }

    @Override
    public void close() {
        Channels used;
        synchronized (this) {
            closed = true;
            used = channels;
        }
        open.keySet().forEach(this::forget);
        if (used != null) {
            used.close();
        }
    }
}
