// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.proxy.HttpProxyHandler;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Requests the status of all nodes in parallel, so the deadline passes only once if several of them are frozen. If a
 * connection fails or is late, it tries other connections to that node meanwhile, and keeps the first that answers. It
 * tests them with {@code Identify}, so that wrong credentials count only once.
 *
 * <p>One thread uses an instance, for one poll.
 */
final class StatusPoll {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** Time without an answer after which the next connection is tried. */
    private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Maximum number of further connections to one node. A balancer may pass some of them to a node that is down. */
    private static final int MOST_DETOURS = 6;

    private static final long STEP_MILLIS = 20;

    private final Semaphore events = new Semaphore(0);
    private final long begun = System.nanoTime();
    private Optional<Endpoint> relay;

    /** True if a node has answered at its advertised address. Otherwise relays are the only way, and get more time. */
    private boolean isInside;

    private record Detour(MemberRoute.Way way, ListenableFuture<Identity> identity) {}

    /** @param relay the address of a node that relays connections; empty if none is known yet */
    StatusPoll(Optional<Endpoint> relay) {
        this.relay = relay;
    }

    /** Returns the last address at which a node has answered that relays connections. */
    Optional<Endpoint> relay() {
        return relay;
    }

    /** Returns the completed call to each node. */
    Map<MemberConnection, ListenableFuture<NodeStatus>> run(List<MemberRoute> routes) throws InterruptedException {
        List<Request> requests = routes.stream().map(Request::new).toList();
        try {
            while (step(requests)) {
                var _ = events.tryAcquire(STEP_MILLIS, TimeUnit.MILLISECONDS);
            }
        } finally {
            requests.forEach(Request::settle);
        }
        Map<MemberConnection, ListenableFuture<NodeStatus>> calls = new LinkedHashMap<>();
        requests.forEach(request -> calls.put(request.way.connection(), request.status));
        return calls;
    }

    /** Returns whether a call is in progress. */
    private boolean step(List<Request> requests) {
        // First, so that a call that ends during this step causes another one, in which its node may relay.
        boolean wasBusy = requests.stream().anyMatch(Request::isBusy);
        requests.forEach(Request::noteAnswer);
        requests.forEach(Request::step);
        return wasBusy || requests.stream().anyMatch(Request::isBusy);
    }

    private <T> ListenableFuture<T> watch(ListenableFuture<T> call) {
        call.addListener(events::release, MoreExecutors.directExecutor());
        return call;
    }

    private static <T> Optional<T> answer(ListenableFuture<T> call) {
        try {
            return call.isDone() ? Optional.of(Futures.getDone(call)) : Optional.empty();
        } catch (ExecutionException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a call has failed for a reason that another connection would not remove. */
    private static boolean isRefused(ListenableFuture<?> call, MemberConnection connection) {
        try {
            var _ = call.isDone() ? Futures.getDone(call) : null;
            return false;
        } catch (ExecutionException e) {
            Status.Code code = Status.fromThrowable(e).getCode();
            return (code != Status.Code.UNAVAILABLE && code != Status.Code.DEADLINE_EXCEEDED)
                    || connection.problem(e).startsWith(MemberConnection.TLS_FAILED)
                    || Throwables.getCausalChain(e).stream()
                            .anyMatch(cause -> cause instanceof HttpProxyHandler.HttpProxyConnectException answer
                                    && answer.headers() != null);
        }
    }

    /** The request for the status of one node. */
    private final class Request {
        private final MemberRoute route;
        private final boolean pins;
        private final List<Detour> detours = new ArrayList<>();
        private MemberRoute.Way way;
        private ListenableFuture<NodeStatus> status;
        /** Call that tests the present connection when the status is late, or has failed; null before that. */
        private @Nullable ListenableFuture<Identity> probe;

        /** The probe for which a detour waits. */
        private Future<?> recheck = Futures.immediateVoidFuture();

        /** The one connection through the node's own port; null before it. */
        private MemberRoute.@Nullable Way overOwnPort;

        private boolean isSettled;
        private long triedAt = begun;

        Request(MemberRoute route) {
            this.route = route;
            this.way = route.way();
            this.pins = relay.isPresent() && route.takePin();
            this.status = watch(way.connection().statusLater(PATIENCE));
        }

        boolean isBusy() {
            return !status.isDone() || !detours.isEmpty();
        }

        void noteAnswer() {
            isInside |= answer(status).isPresent() && route.advertises(way.entry());
            if (answer(status).filter(NodeStatus::getRelays).isPresent()) {
                relay = Optional.of(way.entry());
            }
        }

        private boolean isOwn(String node) {
            return !route.isIdentified() || way.connection().name().equals(node);
        }

        private boolean reaches(@Nullable ListenableFuture<Identity> call) {
            return call != null
                    && answer(call).filter(found -> isOwn(found.getNode())).isPresent();
        }

        void step() {
            if (isSettled) {
                return;
            }
            dropFailedOwnPort();
            Optional<Detour> found =
                    detours.stream().filter(each -> reaches(each.identity())).findFirst();
            boolean hasStatus =
                    answer(status).filter(node -> isOwn(node.getNode())).isPresent();
            if (!pins && (hasStatus || isRefused(status, way.connection()))) {
                settle();
            } else if (!pins && reaches(probe)) {
                if (status.isDone()) {
                    status = watch(way.connection().statusLater(PATIENCE));
                }
                settle();
            } else if (found.isPresent()) {
                take(found.get());
            } else if (detours.stream().anyMatch(this::isFinal)) {
                settle();
            } else {
                tryAnother(System.nanoTime());
            }
        }

        /** Forgets a failure at that port. It was only a guess, and says nothing about the relays. */
        private void dropFailedOwnPort() {
            MemberRoute.Way own = overOwnPort;
            if (own != null
                    && detours.removeIf(
                            each -> each.way().equals(own) && each.identity().isDone() && !reaches(each.identity()))) {
                own.connection().close();
            }
        }

        private void take(Detour detour) {
            if (probe == null && !pins) {
                // The node may have started after the call had failed, and then needs no relay.
                probe = watch(way.connection().identityLater(Duration.ofNanos(LATE_NANOS)));
                recheck = probe;
            }
            if (recheck.isDone() && (pins || !reaches(probe))) {
                detours.remove(detour);
                way = detour.way();
                route.use(way);
                status = watch(way.connection().statusLater(PATIENCE));
                settle();
            }
        }

        /** Returns whether a connection has had an answer that further ones would get too. */
        private boolean isFinal(Detour detour) {
            return isRefused(detour.identity(), detour.way().connection())
                    || answer(detour.identity())
                            .filter(node -> !isOwn(node.getNode()))
                            .isPresent();
        }

        private void tryAnother(long now) {
            Duration left = PATIENCE.minusNanos(now - begun);
            boolean haveFailed =
                    detours.stream().allMatch(each -> each.identity().isDone() && !reaches(each.identity()));
            if (detours.size() == MOST_DETOURS || left.isNegative()) {
                if (haveFailed || (isInside && left.isNegative())) {
                    settle();
                }
            } else if ((haveFailed && (pins || status.isDone())) || now - triedAt >= LATE_NANOS) {
                if (probe == null && !status.isDone()) {
                    probe = watch(way.connection().identityLater(left));
                }
                nextWay().ifPresent(next -> {
                    Duration limit = next.isRelayed() ? left.plus(PATIENCE) : left;
                    detours.add(new Detour(next, watch(next.connection().identityLater(limit))));
                    triedAt = now;
                });
            }
        }

        private Optional<MemberRoute.Way> nextWay() {
            if (!route.isIdentified() || (way.isRelayed() && detours.size() % 2 == 1)) {
                return Optional.of(route.again());
            }
            if (relay.isEmpty() && overOwnPort == null) {
                overOwnPort = route.ownPort().map(route::through).orElse(null);
                return Optional.ofNullable(overOwnPort);
            }
            return (pins && detours.isEmpty() ? Optional.of(way.entry()) : relay).map(route::through);
        }

        /** Ends the search for another connection. */
        void settle() {
            isSettled = true;
            detours.forEach(each -> each.way().connection().close());
            detours.clear();
        }
    }
}
