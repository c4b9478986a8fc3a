// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.SessionSummary;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Tables;
import java.util.List;

/** Lists sessions for operators. */
final class SessionSummaries {
    private SessionSummaries() {}

    static List<SessionSummary> page(ReadContext context, long after, int limit) {
        return context
                .view()
                .scan(
                        Tables.SESSIONS,
                        Tables.SESSIONS.key(after).next(),
                        Tables.SESSIONS.key().afterPrefix(),
                        limit)
                .stream()
                .map(row -> summary(context, row.key().number(0), row.row()))
                .toList();
    }

    private static SessionSummary summary(ReadContext context, long session, SessionRow row) {
        return SessionSummary.newBuilder()
                .setSession(session)
                .setClientName(row.getClientName())
                .setHost(row.getHost())
                .setTtlNanos(row.getTtl())
                .setHoldings(row.getHoldings())
                .setHandles(row.getHandles())
                .setWaits(row.getWaiting())
                .setOldestWaitNanos(row.getWaiting() == 0 ? 0 : oldestWait(context, session))
                .build();
    }

    /** Returns the age of the wait with the lowest sequence. */
    private static long oldestWait(ReadContext context, long session) {
        return context.view().scan(Tables.PARKED, Tables.PARKED.key(session), 1).stream()
                .map(parked -> Tables.WAITERS.key(
                        parked.row().getObject(), parked.row().getTicket()))
                .mapToLong(key -> context.now()
                        - context.view().require(Tables.WAITERS, key).getSince())
                .findFirst()
                .orElse(0);
    }
}
