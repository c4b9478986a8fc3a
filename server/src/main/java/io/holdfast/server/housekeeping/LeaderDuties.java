// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.protocol.SessionId;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.log.LeaderTerm;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the periodic tasks of the leader: it appends pulses, so that log time advances, and ends sessions that have
 * expired.
 */
final class LeaderDuties {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderDuties.class);
    /** Time between two ticks while no task is urgent, and between two entries only for acknowledgements. */
    static final long IDLE_MILLIS = 40;

    private static final long IDLE_NANOS = IDLE_MILLIS * 1_000_000;

    private static final long IDLE_PULSE_NANOS = 1_000_000_000;

    /** Time between two ticks after which the leader assumes that its process was paused. */
    private static final long PAUSED_NANOS = 1_000_000_000;

    private final Gateway gateway;
    private long lastTick = System.nanoTime();
    private long lastFlush = System.nanoTime();
    private long lastPulse = System.nanoTime();

    LeaderDuties(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Runs the tasks, and returns whether the next tick must follow soon. */
    boolean tick() {
        long now = System.nanoTime();
        long gap = now - lastTick;
        lastTick = now;
        LeaderTerm serving = gateway.leaderTerm();
        if (serving == null) {
            return false;
        }
        if (gap > PAUSED_NANOS) {
            LOG.warn("process was paused, renewing all sessions millis={}", gap / 1_000_000);
            serving.leases().renewAll(now);
        }
        expire(serving, now);
        pulse(serving, now);
        gateway.log().confirmations().tick(serving, gateway.log().batcher());
        gateway.streams().sendNotices(serving, now);
        return gateway.streams().resumeReading() || isTimerNear();
    }

    /** Returns whether this node leads, and a timer is due before the next idle tick. Safe for any thread. */
    boolean isTimerNear() {
        LeaderTerm serving = gateway.leaderTerm();
        return serving != null
                && serving.kernel().earliestTimer() <= serving.clock().now() + IDLE_NANOS;
    }

    private void expire(LeaderTerm serving, long now) {
        List<SessionId> over = serving.leases().markExpired(now);
        if (!over.isEmpty()) {
            gateway.operators().expire(serving.term(), over);
        }
    }

    private void pulse(LeaderTerm serving, long now) {
        long logTime = serving.clock().now();
        boolean isTimerDue = serving.kernel().earliestTimer() <= logTime
                && gateway.log().batcher().isIdle();
        boolean isLogIdle =
                logTime - serving.kernel().logTime() > IDLE_PULSE_NANOS && now - lastPulse > IDLE_PULSE_NANOS;
        if (isTimerDue || isLogIdle) {
            lastPulse = now;
            gateway.log().batcher().pulse();
        } else if (gateway.log().batcher().hasRequests() && now - lastFlush >= IDLE_NANOS) {
            lastFlush = now;
            gateway.log().batcher().flush();
        }
    }
}
