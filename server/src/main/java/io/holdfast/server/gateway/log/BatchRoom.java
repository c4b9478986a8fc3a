// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the requests of one batch, within its limits. The items should fit into the budget of one entry: items that
 * are left over wait in the order of the log, so they delay all sessions.
 */
final class BatchRoom {
    /** Maximum of requests in one entry: about as many small commands as the budget of an entry allows. */
    static final int MAX_REQUESTS = 1_024;
    /**
     * Maximum of slow queries that one entry answers. Their bytes are few, and the budget of the entry does not count
     * them.
     */
    private static final int MAX_SLOW_QUERIES = 4;

    /**
     * Maximum of the estimated bytes of the answers of one entry. The window of a stream bounds only its own answers.
     */
    private static final long MAX_ANSWER_BYTES = 16L << 20;

    private static final int READ_COST = 4;

    /** Bytes of an answer for each further unit of cost. The first query of a stream must cost less than a turn. */
    private static final int ANSWER_BYTES_PER_UNIT = 8 << 10;

    /** Cost of a request of which an entry has only a few. It exceeds a turn, so that single calls go first. */
    private static final int SCARCE_COST = 4 * FairQueue.QUANTUM;

    private final WorkEstimates estimates;
    private final long maxWork;
    private final int maxBytes;
    private final List<GatewayRequest> requests = new ArrayList<>();

    private long work;
    private long bytes;
    private long answerBytes;
    private int slowQueries;
    private boolean hasLast;

    /** @param maxWork units of work for the items; as in the state machine, the last item may exceed them */
    BatchRoom(WorkEstimates estimates, long maxWork, int maxBytes) {
        this.estimates = estimates;
        this.maxWork = maxWork;
        this.maxBytes = maxBytes;
    }

    /** Returns what a request costs its lane in the {@link FairQueue}. */
    static int cost(WorkEstimates estimates, GatewayRequest request) {
        if (request instanceof GatewayRequest.Append append) {
            int units = estimates.of(append.item(), append.workKey());
            return append.item().hasExpire() ? costOfExpiry(units) : units;
        }
        int reading = request.isSlow() || request.isLast() ? SCARCE_COST : READ_COST;
        return reading + (int) (request.answerBytes() / ANSWER_BYTES_PER_UNIT);
    }

    /**
     * Returns the cost of an expiry. The node ends the sessions of many clients, so it must not be limited to the share
     * of one. But a large expiry may fill its batch, so it exceeds a turn.
     */
    private static int costOfExpiry(int units) {
        return units > SCARCE_COST ? FairQueue.QUANTUM + 1 : Math.min(units, FairQueue.QUANTUM);
    }

    /** Adds a request, or returns false if there is no room for it. The first request always has room. */
    boolean add(GatewayRequest request) {
        if (!requests.isEmpty() && !fits(request)) {
            return false;
        }
        requests.add(request);
        work += workOf(request);
        bytes += request.bytes();
        answerBytes += request.answerBytes();
        slowQueries += request.isSlow() ? 1 : 0;
        hasLast = request.isLast();
        return true;
    }

    private boolean fits(GatewayRequest request) {
        return !hasLast
                && requests.size() < MAX_REQUESTS
                && work < maxWork
                && bytes + request.bytes() <= maxBytes
                && answerBytes + request.answerBytes() <= MAX_ANSWER_BYTES
                && (slowQueries < MAX_SLOW_QUERIES || !request.isSlow());
    }

    private int workOf(GatewayRequest request) {
        if (request instanceof GatewayRequest.Append append) {
            return estimates.of(append.item(), append.workKey());
        }
        return request instanceof GatewayRequest.SessionOpening opening ? estimates.of(opening.item()) : 0;
    }

    /** Returns the estimated units of work of the requests that were added. */
    long work() {
        return work;
    }

    /** Returns the requests that were added, in order. */
    List<GatewayRequest> requests() {
        return requests;
    }
}
