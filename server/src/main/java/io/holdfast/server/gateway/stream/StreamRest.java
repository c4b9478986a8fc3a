// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.SessionId;
import io.holdfast.server.gateway.lease.SessionLeases;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.core.Sessions;
import java.util.concurrent.TimeUnit;

/**
 * Grants rests to the session of one stream, from an idle keep-alive until the next request. Only a request can give an
 * idle session a hold, so one read of the state suffices for all these rests. Safe for any thread.
 */
final class StreamRest {
    /** Idle keep-alives after which a holder is checked again, because its holds may end without a request. */
    private static final int CHECK_EVERY = 16;

    private final SessionId session;
    private final SessionLeases leases;
    private volatile boolean isIdle;
    private boolean isWanted;
    private int grantedMillis;
    private long requested;

    StreamRest(SessionId session, SessionLeases leases) {
        this.session = session;
        this.leases = leases;
    }

    /** Notes whether the latest frame is an idle keep-alive. */
    synchronized void wanted(boolean wanted) {
        isWanted = wanted;
    }

    /** Counts an idle keep-alive, and returns whether the state must be read. Only the transport calls it. */
    boolean isCheckDue() {
        return !isIdle && requested++ % CHECK_EVERY == 0;
    }

    /** Reads the state after the earlier requests of the session, without a log entry, and then runs the action. */
    void check(Batcher batcher, boolean mayHaveEntries, Runnable done) {
        batcher.add(new GatewayRequest.StateRead(
                context -> {
                    isIdle = Sessions.isIdle(Kinds.ALL, context.view(), session, mayHaveEntries);
                    done.run();
                },
                session,
                null));
    }

    /** Returns whether the latest frame requests a further rest. */
    synchronized boolean continues() {
        return isWanted && grantedMillis > 0;
    }

    /** Begins a rest if the session may have one, and returns its milliseconds; else 0. */
    synchronized int grant() {
        grantedMillis = isIdle && isWanted
                ? (int) TimeUnit.NANOSECONDS.toMillis(leases.beginRest(session, System.nanoTime()))
                : 0;
        return grantedMillis;
    }
}
