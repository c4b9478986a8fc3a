// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.threads.Ticker;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the periodic tasks of a node. The fast ticks never wait for the disk or for other nodes. */
public final class Housekeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeper.class);
    private static final long FOLLOWER_TICK_MILLIS = 250;
    private static final long SLOW_TICK_MILLIS = 500;
    private static final long DISKS_MILLIS = 2_000;

    private final RaftNode raft;
    private final Gateway gateway;
    private final LeaderDuties leaderDuties;
    private final SnapshotSchedule snapshots;
    private final DiskGuard disk;
    private final MemberDisks memberDisks;
    private final Runnable noteMembership;
    private final Watchdog watchdog;
    private final Ticker ticks;
    private final ScheduledExecutorService slowTicks;
    private final Ticker probes;
    private final StallWatch stallWatch;
    private final Ticker stalls;
    private final Ticker compactions;
    private final Ticker disks;
    private final int maxVersion;

    public Housekeeper(
            NodeConfig config,
            RaftNode raft,
            Gateway gateway,
            DiskGuard disk,
            MemberDisks memberDisks,
            LeaderProbe probe,
            StallWatch stallWatch,
            Runnable noteMembership,
            Watchdog watchdog) {
        this.raft = raft;
        this.gateway = gateway;
        this.leaderDuties = new LeaderDuties(gateway);
        CompactionGuard guard = new CompactionGuard(
                config.disk(),
                disk::roomBytes,
                raft.state()::allowCompactions,
                disk::setLacksRoomToCompact,
                System::nanoTime);
        this.compactions = new Ticker("compactions-" + config.self().name(), guard::tick);
        this.snapshots =
                new SnapshotSchedule(config.snapshots(), new RaftState(raft.snapshots(), disk), System::nanoTime);
        this.disk = disk;
        this.memberDisks = memberDisks;
        this.noteMembership = noteMembership;
        this.watchdog = watchdog;
        this.ticks = new Ticker("ticks-" + config.self().name(), this::tick);
        this.slowTicks = NodeThreads.scheduler("slow-ticks-" + config.self().name());
        this.probes = new Ticker("probes-" + config.self().name(), probe::tick);
        this.stallWatch = stallWatch;
        this.stalls = new Ticker("stalls-" + config.self().name(), stallWatch::tick);
        this.disks = new Ticker("disks-" + config.self().name(), () -> {
            safely(this::watchOthers).run(); // a ticker would repeat a failure at once
            return DISKS_MILLIS;
        });
        this.maxVersion = config.maxVersion();
        raft.roomReports().attach(() -> !disk.isLow(), disks::shortenPause);
        gateway.streams().afterEachEntry(this::watchTimers);
        gateway.streams().afterEachHello(ticks::shortenPause);
        ticks.start();
        probes.start();
        stalls.start();
        compactions.start();
        disks.start();
        var _ = slowTicks.scheduleWithFixedDelay(
                safely(this::slowTick), SLOW_TICK_MILLIS, SLOW_TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the milliseconds until the next tick. */
    private long tick() {
        boolean isUrgent = leaderDuties.tick();
        isUrgent |= gateway.streams().answerWaitingClients();
        boolean hasCaughtUp = raft.staleness().hasCaughtUp();
        boolean follows = gateway.leaderTerm() == null;
        if (follows || !hasCaughtUp) { // the state of a leader is never behind a report
            raft.staleness().update();
        }
        if (isUrgent) {
            return Ticker.SHORT_MILLIS;
        }
        // A new leader has no client to serve before the first Hello, which ends the pause.
        return follows && hasCaughtUp ? FOLLOWER_TICK_MILLIS : LeaderDuties.IDLE_MILLIS;
    }

    private void watchTimers() {
        if (leaderDuties.isTimerNear()) {
            ticks.shortenPause();
        }
    }

    private void slowTick() {
        LeaderTerm serving = gateway.leaderTerm();
        if (serving != null) {
            gateway.log().batcher().adaptTo(serving.log().networkNanos());
        }
        noteMembership.run();
        watchdog.check();
        if (!raft.isAlive()) {
            return; // a node in an application closes on another thread
        }
        raft.watchFollowers();
        raft.snapshots().deleteAbandonedInstalls();
        disk.check();
        snapshots.tick();
        gateway.streams().endSilentStreams();
        gateway.streams().endExpiredLogins();
        gateway.streams().closeUnusedCursors();
    }

    private void watchOthers() {
        stallWatch.logChange();
        if (gateway.leaderTerm() == null) {
            memberDisks.clear();
            watchdog.checkMembership();
        } else if (raft.followersHaveRoom() && gateway.leadership().version() >= maxVersion) {
            memberDisks.refreshRarely(raft.peers().size() - 1);
        } else {
            memberDisks.refresh(); // the answers also have the versions
        }
    }

    /** Returns a task that logs its failure, so that it is repeated nevertheless. */
    private static Runnable safely(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("periodic task failed; will retry", e);
            }
        };
    }

    @Override
    public void close() {
        ticks.close();
        slowTicks.shutdownNow();
        probes.close();
        stalls.close();
        compactions.close();
        disks.close();
    }
}
