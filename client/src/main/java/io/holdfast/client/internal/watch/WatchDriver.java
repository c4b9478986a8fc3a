// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.grpc.Status;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.internal.lifecycle.Healing;
import io.holdfast.client.internal.session.Refusals;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.StartWatch;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one watch connected to a node. It prefers the leader, because followers learn of a commit later, and tries the
 * nodes in turn while calls fail or stay silent.
 *
 * <p>Times are counted in ticks, so a pause of this process does not count as silence of a node. The state belongs to
 * the control thread of {@link Watches}.
 */
final class WatchDriver implements WatchCall.Events {
    private static final Logger LOG = LoggerFactory.getLogger(WatchDriver.class);

    /** Silence after which the watch leaves a node, which sends a message each second. */
    private static final int SILENT_TICKS = Watches.ticksOf(3);

    /** Factor for that time while the connection is busy with other watches. */
    private static final int BUSY_FACTOR = 4;

    /** Limit of the doublings of that time. They let a large message pass a slow link. */
    private static final int MOST_DOUBLINGS = 4;

    private static final int GOOD_CALL_TICKS = Watches.ticksOf(1);
    private static final int RETURN_TICKS = Watches.ticksOf(10);
    private static final int FORGET_SILENCE_TICKS = Watches.ticksOf(60);
    private static final int MOST_PAUSE_TICKS = Watches.ticksOf(1);

    final WatchSpec spec;
    final WatchBuffer buffer;
    final Healing healing;
    private final Watches watches;
    private final AtomicLong wantedProgress = new AtomicLong();
    private @Nullable WatchCall call;
    private @Nullable Route leader;
    private int callTicks;
    private int pauseTicks;
    private int silences;

    /** Attempts in a row that got no connection in time. A frozen node causes them, and so does a very slow link. */
    private int hangs;

    private boolean hasWarned;

    /** Index of the current route. */
    private int attempt;

    /** The last refusal of a node with too many watches, in this round of the routes. */
    private @Nullable Refusal full;

    /** True after a node has served the watch. It then waits even if all nodes are full. */
    private boolean wasServed;

    WatchDriver(Watches watches, WatchSpec spec, long after) {
        this.watches = watches;
        this.spec = spec;
        this.buffer = new WatchBuffer(spec, after, this::ended);
        this.healing = new Healing(watches.client(), "watch of " + spec, this::stop);
    }

    private void ended(WatchBuffer.End end) {
        watches.ended(this);
        healing.end(end.error().get());
    }

    private void stop(Throwable cause) {
        if (cause instanceof RuntimeException error) { // only a sink causes another one, and is closed then
            buffer.end(new WatchBuffer.End(() -> error, false), false);
        }
    }

    /** Ends the watch for its consumer. Any thread may call this method. */
    void close() {
        healing.close();
        buffer.close();
    }

    WatchPosition position() {
        return watches.position(buffer.delivered());
    }

    /** Handles a failed renewal of the feed. A time without the right is a gap, which a watch cannot cross. */
    void notRenewed(RuntimeException cause) {
        if (cause instanceof PermissionDeniedException) {
            healing.end(cause);
        } else if (!isServed()) { // if the feed lapses, the node ends the watch
            healing.failed(cause);
        }
    }

    private boolean isServed() {
        return call != null && call.hasAnswered();
    }

    /** Asks for progress up to a revision, also from later nodes. Any thread may call this method. */
    void requestProgress(long revision) {
        if (wantedProgress.getAndAccumulate(revision, Math::max) < revision) {
            watches.post(() -> {
                if (call != null) {
                    call.requestProgress(revision);
                }
            });
        }
    }

    /** Starts a call at the leader. */
    void begin() {
        leave(false);
        attempt = 0;
        full = null;
        connect();
    }

    void tick() {
        WatchCall current = call;
        callTicks++;
        if (isServed()) {
            healing.working();
            hangs = 0;
        }
        if (callTicks > FORGET_SILENCE_TICKS) {
            silences = 0;
        }
        if (!watches.routes().get(0).equals(leader) || (current == null ? --pauseTicks <= 0 : shallReturn())) {
            begin();
        } else if (current != null && isSilent(current)) {
            LOG.debug("node is silent; the watch moves route={} watch={}", current.link.route, spec);
            if (current.link.isConnected()) {
                silences = Math.min(silences + 1, MOST_DOUBLINGS);
            } else {
                hangs++;
            }
            leave(true);
            tryNext();
        }
    }

    private boolean shallReturn() {
        return attempt > 0 && callTicks > RETURN_TICKS << doublings() && watches.hasLeader();
    }

    private int doublings() {
        return Math.max(silences, roundsOfHangs());
    }

    private int roundsOfHangs() {
        return Math.min(hangs / watches.routes().size(), MOST_DOUBLINGS);
    }

    private boolean isSilent(WatchCall current) {
        if (buffer.isStalled()) {
            current.quietTicks.set(0);
            return false;
        }
        int patience = SILENT_TICKS << (current.link.isConnected() ? doublings() : roundsOfHangs());
        int quiet = current.quietTicks.incrementAndGet();
        return quiet > patience && (current.link.quietTicks.get() > patience || quiet > BUSY_FACTOR * patience);
    }

    private void connect() {
        List<Route> routes = watches.routes();
        if (attempt == 0) {
            leader = routes.get(0);
        }
        callTicks = 0;
        try {
            WatchCall next = new WatchCall(watches.links().acquire(routes.get(attempt)), buffer, this);
            call = next;
            long after = next.start(StartWatch.newBuilder()
                    .setCluster(watches.clusterId())
                    .setFeed(spec.feed())
                    .setKeyPrefix(spec.keyPrefix()));
            if (wantedProgress.get() > after) {
                next.requestProgress(wantedProgress.get());
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("route is invalid route={}", routes.get(attempt), e);
            leave(true);
            tryNext();
        }
    }

    /** Tries the next route, or pauses after the last one. A new watch ends instead if a node was full. */
    private void tryNext() {
        if (++attempt < watches.routes().size()) {
            connect();
        } else if (full != null && !wasServed) {
            end(full);
        } else {
            pauseTicks = 1 + ThreadLocalRandom.current().nextInt(MOST_PAUSE_TICKS);
            watches.feeds().doubt(spec.feed());
            if (full != null) {
                healing.waiting(Refusals.exceptionFor(full));
            } else if (healing.state() == Lifecycle.State.ACTIVE) {
                healing.waiting(new ClusterUnavailableException("No node serves the watch of " + spec + "."));
            }
        }
    }

    /** Cancels the current call. */
    void leave(boolean hasFailed) {
        WatchCall current = call;
        if (current != null) {
            call = null;
            wasServed |= current.hasAnswered();
            current.cancel();
            watches.links().release(current.link, hasFailed);
        }
    }

    @Override
    public void broken(WatchCall from, Status status) {
        watches.post(() -> {
            if (from == call) {
                LOG.debug("call of a watch ended route={} watch={} status={}", from.link.route, spec, status);
                warnOfLimit(from, status);
                leave(true);
                if (callTicks > GOOD_CALL_TICKS && attempt == 0 && from.hasAnswered()) {
                    begin();
                } else {
                    tryNext();
                }
            }
        });
    }

    /** A limit of connections or logins may pass, so the watch waits. Without a warning, nothing would name it. */
    private void warnOfLimit(WatchCall from, Status status) {
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED && !hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "watch refused; trying again route={} watch={} reason={}",
                    from.link.route,
                    spec,
                    status.getDescription());
        }
    }

    @Override
    public void refused(WatchCall from, Refusal refusal) {
        watches.post(() -> {
            if (from == call) {
                leave(false);
                if (refusal.getCode() == RefusalCode.RESOURCE_EXHAUSTED) {
                    full = refusal;
                    tryNext(); // the limit may be that of one node
                } else {
                    end(refusal);
                }
            }
        });
    }

    private void end(Refusal refusal) {
        buffer.end(new WatchBuffer.End(() -> Refusals.exceptionFor(refusal), false), false);
    }
}
