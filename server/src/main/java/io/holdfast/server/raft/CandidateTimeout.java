// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Settings of Ratis in which the time that a candidate waits for votes can change.
 *
 * <p>Ratis reads its election timeouts once, except those of the first election after a start: it reads these for each
 * wait, until it follows a leader. It has no method to use them again, so this class sets the private flag that selects
 * them. Ratis clears the flag when the election ends. Safe for any thread.
 */
final class CandidateTimeout extends RaftProperties {
    private static final String FLAG = "firstElectionSinceStartup";

    /** Timeout of a sole member. No other node can lead, so it need not wait for one. */
    private static final TimeDuration ALONE = TimeDuration.valueOf(20, TimeUnit.MILLISECONDS);

    /** Change of the minimum that this thread has read last. Ratis fails if the maximum is smaller than it. */
    private static final ThreadLocal<UnaryOperator<TimeDuration>> CHANGE = new ThreadLocal<>();

    private final LongSupplier extraNanos;
    private volatile @Nullable Attached attached;

    private record Attached(RaftServer.Division division, AtomicBoolean isFirstElection) {}

    /** @param extraNanos returns the time that a candidate waits in addition to the election timeout */
    CandidateTimeout(RaftProperties settings, LongSupplier extraNanos) {
        super(settings);
        this.extraNanos = extraNanos;
    }

    /** Connects these settings to the server that was built with them. */
    void attach(RaftServer.Division division) {
        try {
            Field flag = division.getClass().getDeclaredField(FLAG);
            flag.setAccessible(true);
            attached = new Attached(division, (AtomicBoolean) flag.get(division));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no field " + FLAG + "; use the bundled one", e);
        }
    }

    /** Applies the longer timeout to the election that this node is about to begin. */
    void extend() {
        Attached now = attached;
        if (now != null) {
            now.isFirstElection().set(true);
        }
    }

    @Override
    public TimeDuration getTimeDuration(String name, TimeDuration defaultValue, TimeUnit defaultUnit) {
        TimeDuration configured = super.getTimeDuration(name, defaultValue, defaultUnit);
        if (name.equals(RaftServerConfigKeys.Rpc.FIRST_ELECTION_TIMEOUT_MIN_KEY)) {
            Attached now = attached;
            boolean isCandidate = now != null && now.division().getInfo().isCandidate();
            long millis = isCandidate ? TimeUnit.NANOSECONDS.toMillis(extraNanos.getAsLong()) : 0;
            boolean isAlone = now != null
                    && PeerSet.of(now.division().getRaftConf())
                            .hasOnly(now.division().getId());
            CHANGE.set(timeout -> isAlone ? ALONE : timeout.add(millis, TimeUnit.MILLISECONDS));
        } else if (!name.equals(RaftServerConfigKeys.Rpc.FIRST_ELECTION_TIMEOUT_MAX_KEY)) {
            return configured;
        }
        UnaryOperator<TimeDuration> change = CHANGE.get();
        return change == null ? configured : change.apply(configured);
    }
}
