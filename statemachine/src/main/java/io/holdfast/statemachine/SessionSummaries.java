// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.SessionDetail;
import io.holdfast.protocol.v1.SessionSummary;
import io.holdfast.protocol.v1.SessionWait;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes sessions for operators. */
record SessionSummaries(ReadContext context, Policy policy) {
    /** Maximum number of holdings, and of waits, in the detail of a session. */
    private static final int LISTED = 100;

    List<SessionSummary> page(long after, int limit) {
        return context
                .view()
                .scan(
                        Tables.SESSIONS,
                        Tables.SESSIONS.key(after).next(),
                        Tables.SESSIONS.key().afterPrefix(),
                        limit)
                .stream()
                .map(row -> summary(row.key().number(0), row.row()))
                .toList();
    }

    @Nullable
    SessionDetail detail(long session) {
        SessionRow row = context.view().get(Tables.SESSIONS, Tables.SESSIONS.key(session));
        if (row == null) {
            return null;
        }
        SessionDetail.Builder detail = SessionDetail.newBuilder().setSummary(summary(session, row));
        context.view()
                .scan(Tables.HOLDINGS, Tables.HOLDINGS.key(session), LISTED)
                .forEach(holding -> detail.addHoldings(object(holding.key().number(1))));
        return detail.addAllWaits(waits(session, LISTED)).build();
    }

    private SessionSummary summary(long session, SessionRow row) {
        List<SessionWait> first = row.getWaiting() == 0 ? List.of() : waits(session, 1);
        return SessionSummary.newBuilder()
                .setSession(session)
                .setUser(policy.nameOf(row.getUser()))
                .setClientName(row.getClientName())
                .setHost(row.getHost())
                .setTtlNanos(row.getTtl())
                .setHoldings(row.getHoldings())
                .setHandles(row.getHandles())
                .setWaits(row.getWaiting())
                .setOldestWaitNanos(first.isEmpty() ? 0 : first.get(0).getWaitedNanos())
                .build();
    }

    /** Returns the waits with the lowest sequences. */
    private List<SessionWait> waits(long session, int limit) {
        return context.view().scan(Tables.PARKED, Tables.PARKED.key(session), limit).stream()
                .map(View.Row::row)
                .map(parked -> {
                    Key key = Tables.WAITERS.key(parked.getObject(), parked.getTicket());
                    return SessionWait.newBuilder()
                            .setObject(object(parked.getObject()))
                            .setWaitedNanos(context.now()
                                    - context.view()
                                            .require(Tables.WAITERS, key)
                                            .getSince())
                            .build();
                })
                .toList();
    }

    private NamedObject object(long id) {
        LockRow key = KeyLocks.find(context.view(), id);
        if (key != null) {
            NamedObject table = object(key.getTable());
            return table.toBuilder()
                    .setName(KeyLocks.name(table.getName(), key))
                    .build();
        }
        NamedObject.Builder object = NamedObject.newBuilder().setObject(id);
        ObjectRow row = ObjectRegistry.find(context.view(), new ObjectId(id));
        return row == null
                ? object.build()
                : object.setName(row.getName()).setKind(row.getKind()).build();
    }
}
