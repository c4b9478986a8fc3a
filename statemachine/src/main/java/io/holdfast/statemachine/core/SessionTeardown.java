// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.SessionEndRow;
import io.holdfast.statemachine.rows.SessionRemainsRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends sessions. The end of a session that owns much takes several entries: first its waits end, in the order of their
 * commands. Then objects take back the grants that its client has not acknowledged, in the same order. Then its
 * holdings are freed, in the order of the objects. Then the session has ended, and is reported as ended. Last, its
 * handles and its outcomes are removed.
 *
 * <p>From the first entry on, its commands are refused, and no lock, permit or item is granted to it. Its holdings stay
 * held until they are freed, and it is a party of a barrier until its wait ends.
 */
final class SessionTeardown {
    /** Rows that are read at once. They are small, except outcomes. */
    private static final int CHUNK_ROWS = 64;

    private final ApplyContext context;
    private final Consumer<SessionId> onEnding;
    private final Consumer<SessionId> onRemains;

    /** Handles a row that is to be removed. */
    private interface Part<R extends MessageLite> {
        void remove(View.Row<R> row);
    }

    /**
     * @param onEnding called when a session has a row in SESSION_ENDS
     * @param onRemains called when a session has a row in SESSION_REMAINS
     */
    SessionTeardown(ApplyContext context, Consumer<SessionId> onEnding, Consumer<SessionId> onRemains) {
        this.context = context;
        this.onEnding = onEnding;
        this.onRemains = onRemains;
    }

    /** Begins to end a session, if it is open, and continues as far as the entry has work for it. */
    void begin(SessionId session, SessionEnded.Reason reason) {
        begin(session, reason, List.of());
    }

    /** Begins to end a session whose bound entries with these tags stay for the next session of its client. */
    void begin(SessionId session, SessionEnded.Reason reason, List<Long> keptTags) {
        SessionRow row = Sessions.find(context.rows(), session);
        if (row == null) {
            return;
        }
        SessionRow ending = row.toBuilder().setEnding(true).build();
        context.rows().update(Tables.SESSIONS, Sessions.key(session), ending);
        SessionEndRow end = SessionEndRow.newBuilder()
                .setExpired(reason == SessionEnded.Reason.EXPIRED)
                .addAllKeptTags(context.version() >= ClusterVersions.KEPT_ENTRIES ? keptTags : List.of())
                .build();
        context.rows().insert(Tables.SESSION_ENDS, Tables.SESSION_ENDS.key(session.value()), end);
        onEnding.accept(session);
        if (context.mayContinue()) {
            resume(session);
        }
    }

    /** Continues to end a session. */
    void resume(SessionId session) {
        Key key = Tables.SESSION_ENDS.key(session.value());
        SessionEndRow end = context.rows().get(Tables.SESSION_ENDS, key);
        if (end == null) {
            return;
        }
        context.rows().actFor(Sessions.userOf(context.rows(), session.value()));
        context.nextRevision();
        if (context.isOfFirstRelease()) {
            endWaitsBackwards(session);
        }
        Key next = end(session, end);
        if (next != null) {
            SessionEndRow rest = end.toBuilder().setFrom(next.toByteString()).build();
            context.rows().update(Tables.SESSION_ENDS, key, rest);
            return;
        }
        context.rows().delete(Tables.SESSION_ENDS, key);
        if (context.version() >= ClusterVersions.QUOTAS) {
            OutcomeBytes.release(context.rows(), context.rows().require(Tables.SESSIONS, Sessions.key(session)));
        }
        context.rows().delete(Tables.SESSIONS, Sessions.key(session));
        context.sessionEnded(session, end.getExpired() ? SessionEnded.Reason.EXPIRED : SessionEnded.Reason.CLOSED);
        removeRemains(session, null);
    }

    /**
     * Ends waits, takes grants back, then frees holdings, as long as there is work left.
     *
     * @return the key to continue from; null if nothing is left
     */
    private @Nullable Key end(SessionId session, SessionEndRow end) {
        Key waits = Tables.PARKED.key(session.value());
        Key outcomes = Tables.REPLIES.key(session.value());
        Key holdings = Tables.HOLDINGS.key(session.value());
        Key from = end.getFrom().isEmpty() ? waits : Key.of(end.getFrom());
        if (from.startsWith(waits)) {
            Key next = each(Tables.PARKED, from, waits, row -> endWait(session, row.key()));
            if (next != null) {
                return next;
            }
            if (!context.mayContinue()) {
                return outcomes;
            }
            from = outcomes;
        }
        if (from.startsWith(outcomes)) {
            Key next = context.replies().takeBack(session, from);
            if (next != null) {
                return next;
            }
            if (!context.mayContinue()) {
                return holdings;
            }
            from = holdings;
        }
        while (true) {
            Key next = each(Tables.HOLDINGS, from, holdings, row -> endHolding(session, row.key(), end.getExpired()));
            if (next != null) {
                return next;
            }
            // The end of its last wait may have made the session run a barrier's action, which is a holding too.
            if (from.equals(holdings)
                    || context.rows().scan(Tables.HOLDINGS, holdings, 1).isEmpty()) {
                return null;
            }
            from = holdings;
        }
    }

    /** Ends all waits in the order of the first release, which decides the party that breaks a barrier. */
    private void endWaitsBackwards(SessionId session) {
        var waits = context.rows().scan(Tables.PARKED, Tables.PARKED.key(session.value()), Limits.WAITS_PER_SESSION);
        for (int i = waits.size() - 1; i >= 0; i--) {
            endWait(session, waits.get(i).key());
        }
    }

    private void endWait(SessionId session, Key parked) {
        long sequence = parked.number(1);
        context.attempt("end wait of command " + sequence + " of " + session, () -> {
            Waiter waiter = context.waiters().find(session, sequence);
            if (waiter != null) { // otherwise the end of another wait has completed the command
                context.waiters().end(waiter, Waiter.End.SESSION_ENDED);
            }
        });
        removeIfPresent(Tables.PARKED, parked); // otherwise the next entry would meet a fault again
    }

    private void endHolding(SessionId session, Key holding, boolean expired) {
        ObjectId object = new ObjectId(holding.number(1));
        removeIfPresent(Tables.HOLDINGS, holding);
        context.attempt("release " + object + " of " + session, () -> {
            ObjectRow row = ObjectRegistry.findHome(context.rows(), object);
            boolean done = row == null // deleted: a sweep removes what the session held of it
                    || context.machine(row.getKind()).releaseHoldings(context, object, session, expired);
            if (!done && context.rows().get(Tables.HOLDINGS, holding) == null) {
                context.sessions().addHolding(session, object);
            }
        });
    }

    /** Continues to remove what an ended session left behind: its handles, then its outcomes. */
    void removeRemains(SessionId session) {
        Key key = Tables.SESSION_REMAINS.key(session.value());
        SessionRemainsRow row = context.rows().get(Tables.SESSION_REMAINS, key);
        if (row != null) {
            context.rows().delete(Tables.SESSION_REMAINS, key);
            context.nextRevision();
            removeRemains(session, row.getFrom().isEmpty() ? null : Key.of(row.getFrom()));
        }
    }

    private void removeRemains(SessionId session, @Nullable Key from) {
        Key next = removeSome(session, from);
        if (next != null) {
            SessionRemainsRow rest =
                    SessionRemainsRow.newBuilder().setFrom(next.toByteString()).build();
            context.rows().insert(Tables.SESSION_REMAINS, Tables.SESSION_REMAINS.key(session.value()), rest);
            onRemains.accept(session);
        }
    }

    private @Nullable Key removeSome(SessionId session, @Nullable Key from) {
        Key handles = Tables.HANDLES.key(session.value());
        Key replies = Tables.REPLIES.key(session.value());
        // REPLIES is before HANDLES in the order of keys, but handles are removed first.
        if (from == null || from.compareTo(handles) >= 0) {
            Key next = each(
                    Tables.HANDLES, from == null ? handles : from, handles, row -> removeHandle(session, row.key()));
            if (next != null) {
                return next;
            }
            if (!context.mayContinue()) {
                return replies;
            }
        }
        Key start = from == null || from.compareTo(handles) >= 0 ? replies : from;
        return each(Tables.REPLIES, start, replies, context.replies()::remove);
    }

    private void removeHandle(SessionId session, Key handle) {
        context.rows().delete(Tables.HANDLES, handle);
        ObjectId object = new ObjectId(handle.number(1));
        context.attempt(
                "drop handle of " + session + " to " + object,
                () -> context.references().release(object));
    }

    private <R extends MessageLite> void removeIfPresent(Table<R> table, Key key) {
        if (context.rows().get(table, key) != null) {
            context.rows().delete(table, key);
        }
    }

    /**
     * Calls the part for each row whose key begins with the prefix, from a key on, at least once and as long as there
     * is work left. A part that is not finished leaves a row with the same key.
     *
     * @return the key to continue from; null if no row is left
     */
    private <R extends MessageLite> @Nullable Key each(Table<R> table, Key from, Key prefix, Part<R> part) {
        Key next = from;
        while (true) {
            List<View.Row<R>> rows = context.rows().some(table, next, prefix.afterPrefix(), CHUNK_ROWS);
            if (rows.isEmpty()) {
                return null;
            }
            for (View.Row<R> row : rows) {
                if (context.rows().get(table, row.key()) != null) { // otherwise the end of another row has removed it
                    part.remove(row);
                }
                boolean unfinished = context.rows().get(table, row.key()) != null;
                next = unfinished ? row.key() : row.key().next();
                if (unfinished || !context.mayContinue()) {
                    return next;
                }
            }
        }
    }
}
