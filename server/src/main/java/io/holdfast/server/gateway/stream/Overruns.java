// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.SessionId;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.EntryPace;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.WindowShare;
import java.util.HashMap;
import java.util.Map;

/**
 * Takes the commands of a session back out of the backlog, if they need far more work than was estimated. All other
 * sessions wait for the backlog. The stream ends, and the client sends its commands again. Then the estimates are
 * right, and the commands wait in their own lane.
 *
 * <p>Only the thread that applies entries may use it.
 */
final class Overruns {
    /** Number of entries by which the remaining commands of a session may delay all others. */
    static final int MOST_ENTRIES = 10;

    /** Name of the limit {@link #MOST_ENTRIES} in metrics and messages. */
    static final String LIMIT = "backlog-per-session";

    private final StreamRegistry streams;
    private final Batcher batcher;
    private final GatewayMetrics metrics;
    private final Map<SessionId, Overrun> sessions = new HashMap<>();

    /** Commands of one session in the current backlog. */
    private static final class Overrun {
        WindowShare.Window window;
        int waiting;
        int applied;
        /** Units of work of the applied commands, less their estimates. */
        long excess;

        Overrun(WindowShare.Window window) {
            this.window = window;
        }

        /** Returns whether the waiting commands exceed the limit if they are like the applied ones. */
        boolean isTooLong(long budget) {
            return excess > EntryPace.MOST_UNITS // one large value among small ones predicts nothing
                    && waiting * Math.min(excess / applied, budget) > MOST_ENTRIES * budget;
        }
    }

    Overruns(StreamRegistry streams, Batcher batcher, GatewayMetrics metrics) {
        this.streams = streams;
        this.batcher = batcher;
        this.metrics = metrics;
    }

    /** Notes that an entry has left a command in the backlog. */
    void waits(SessionId session, WindowShare.Window window) {
        Overrun overrun = sessions.computeIfAbsent(session, _ -> new Overrun(window));
        overrun.window = window;
        overrun.waiting++;
    }

    /** Notes that such a command was applied, and by how many units of work it has exceeded its estimate. */
    void applied(SessionId session, long excess) {
        Overrun overrun = sessions.get(session);
        if (overrun != null) {
            overrun.waiting--;
            overrun.applied++;
            overrun.excess += excess;
        }
    }

    /** Checks the sessions after an entry. It must follow {@link Batcher#entryApplied}. */
    void entryApplied(LeaderTerm term, long backlog) {
        if (backlog == 0) {
            sessions.clear();
        } else if (term.kernel().version() >= ClusterVersions.SKIPPED_COMMANDS) {
            long budget = term.pace().units();
            sessions.forEach((session, overrun) -> {
                if (overrun.isTooLong(budget) && !overrun.window.isWithdrawn() && overrun.window.withdraw()) {
                    skip(session);
                }
            });
        }
    }

    private void skip(SessionId session) {
        SessionStream latest = streams.of(session);
        if (latest != null) {
            latest.window.withdraw(); // a query must not overtake a skipped command
        }
        batcher.skipBacklog(session);
        metrics.limits().refused(LIMIT);
    }
}
