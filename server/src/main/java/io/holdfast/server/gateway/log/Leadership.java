// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.SessionId;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.lease.SessionLeases;
import io.holdfast.server.gateway.lease.SessionLimit;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.LeadershipListener;
import io.holdfast.server.raft.ReplicatedLog;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the term in which this node leads.
 *
 * <p>When the term ends, and when a batch may be lost, all streams are ended. Their clients connect again and send each
 * request without a result again, in order. The kernel applies no command twice.
 *
 * <p>Safe for any thread.
 */
public final class Leadership implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private final String node;
    private final long graceNanos;
    private final SessionLimit sessionLimit;
    private final Runnable endStreams;
    private final EntryPace pace = new EntryPace(System::nanoTime);
    private final AtomicLong generation = new AtomicLong();

    private final AtomicInteger agreedVersion = new AtomicInteger(ClusterVersions.FIRST);
    private final Object lock = new Object();
    private long endedTerm;
    private boolean stopping;
    private volatile @Nullable LeaderTerm current;

    /**
     * Creates the leadership of a node that does not lead yet.
     *
     * @param endStreams ends the streams that are open now, and drops the requests that are in no entry; must not block
     */
    public Leadership(NodeConfig config, LimitMetrics metrics, Runnable endStreams) {
        this.node = config.self().name();
        this.graceNanos = config.sessions().grace().toNanos();
        this.sessionLimit = new SessionLimit(config.limits().counts().sessions(), this::openSessions, metrics);
        this.endStreams = endStreams;
    }

    /** Returns the state of the term in which this node leads; null if it does not lead. */
    public @Nullable LeaderTerm current() {
        return current;
    }

    /** Returns the cluster version of the next entry. It does not decrease within a term. */
    public int version() {
        LeaderTerm now = current;
        return Math.max(
                agreedVersion.get(),
                now == null ? ClusterVersions.FIRST : now.kernel().version());
    }

    /**
     * Notes that all members agree to a version, unless the term has ended. The next entry raises the cluster to it.
     *
     * @param term the term in which all members have agreed; 0 while the cluster forms
     */
    public void raiseVersion(long term, int agreed) {
        synchronized (lock) {
            LeaderTerm now = current;
            if (term == (now == null ? 0 : now.term()) && agreed > version()) {
                LOG.info("members agree to a new cluster version version={}", agreed);
                agreedVersion.set(agreed);
            }
        }
    }

    private long openSessions() {
        LeaderTerm now = current;
        return now == null ? 0 : now.kernel().sessionCount();
    }

    public SessionLimit sessionLimit() {
        return sessionLimit;
    }

    /** Returns the pace of the entries, which all terms of this node share. */
    EntryPace pace() {
        return pace;
    }

    /**
     * Returns the number of the current generation of streams. A stream belongs to the generation in which it sent
     * Hello. It receives no answers in a later one: a command before the query may have been lost with a batch.
     */
    public long generation() {
        return generation.get();
    }

    @Override
    public void leadershipGained(long term, Kernel kernel, ReplicatedLog log) {
        // before the lock: the term must be able to end while a read hangs
        List<View.Row<SessionRow>> rows = kernel.view().scan(Tables.SESSIONS, Tables.SESSIONS.key(), Integer.MAX_VALUE);
        synchronized (lock) {
            if (term <= endedTerm || stopping) {
                return;
            }
            sessionLimit.clear();
            SessionLeases leases = new SessionLeases(graceNanos);
            long now = System.nanoTime();
            rows.stream()
                    .filter(row -> !row.row().getEnding())
                    .forEach(row -> leases.restore(new SessionId(row.key().number(0)), row.row(), now));
            current = new LeaderTerm(term, kernel, log, new LogClock(kernel.logTime()), leases, pace);
            LOG.info("leadership gained node={} term={} sessions={}", node, term, rows.size());
        }
    }

    @Override
    public void leadershipLost(long term) {
        synchronized (lock) {
            endedTerm = Math.max(endedTerm, term);
            LeaderTerm now = current;
            if (now == null || now.term() > term) {
                return;
            }
            current = null;
            agreedVersion.set(ClusterVersions.FIRST); // another leader may add a member of an earlier release
            endStreams(); // under the lock: the streams of the next term must stay open
        }
        LOG.info("leadership lost node={} term={}", node, term);
    }

    /**
     * Ends the streams that are open now. Streams that are opened later belong to the next generation, and may be those
     * of the next term in which this node leads.
     */
    public void endStreams() {
        generation.incrementAndGet();
        endStreams.run();
    }

    /** Gives up leadership, so that all clients are referred to the leader, and ignores terms that begin later. */
    public void stop() {
        LeaderTerm now;
        synchronized (lock) {
            stopping = true;
            now = current;
        }
        if (now != null) {
            leadershipLost(now.term());
        }
    }
}
