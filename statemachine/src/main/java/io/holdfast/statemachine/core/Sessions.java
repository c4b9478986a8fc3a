// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Owner;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.rows.HoldingRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Rows of sessions, and of what they hold. */
public final class Sessions {
    private static final int IDLE_HOLDINGS = 16;

    private final EntryContext context;

    Sessions(EntryContext context) {
        this.context = context;
    }

    // Reads.

    /** Returns the session's row; null if the session is ending or does not exist. */
    public static @Nullable SessionRow find(View view, SessionId session) {
        SessionRow row = view.get(Tables.SESSIONS, key(session));
        return row == null || row.getEnding() ? null : row;
    }

    /** Returns whether the session is ending or does not exist: a grant to it would be lost. */
    static boolean isEnding(View view, SessionId session) {
        return find(view, session) == null;
    }

    /** Returns whether the client of the session makes single calls, and has no stream. */
    public static boolean isForCalls(SessionRow row) {
        return row.getModeValue() != SessionMode.STREAM_VALUE;
    }

    /** Returns whether the session carries the calls of a user who has opened none. The read counts as no work. */
    static boolean isShared(Rows rows, SessionId session) {
        SessionRow row = rows.uncounted(() -> rows.get(Tables.SESSIONS, key(session)));
        return row != null && row.getModeValue() == SessionMode.SHARED_CALLS_VALUE;
    }

    /**
     * Returns whether the session is open, holds nothing and waits for nothing. It may have handles.
     *
     * @param mayHaveEntries whether it may also have bound entries, in at most 16 objects
     */
    public static boolean isIdle(KindRegistry kinds, View view, SessionId session, boolean mayHaveEntries) {
        SessionRow row = find(view, session);
        int most = mayHaveEntries ? IDLE_HOLDINGS : 0;
        if (row == null || row.getWaiting() > 0 || row.getHoldings() > most) {
            return false;
        }
        // The count is too low until older data is migrated, so the table decides.
        var held = view.scan(Tables.HOLDINGS, Tables.HOLDINGS.key(session.value()), most + 1);
        return held.size() <= most
                && held.stream()
                        .allMatch(each -> hasEntries(kinds, view, each.key().number(1)));
    }

    private static boolean hasEntries(KindRegistry kinds, View view, long object) {
        ObjectRow row = ObjectRegistry.find(view, new ObjectId(object));
        return row != null && kinds.of(row.getKind()).hasOnlyBoundEntries();
    }

    /** Returns the session as an owner, with the names that its client has given. */
    public static Owner owner(View view, SessionId session, long tag) {
        Owner.Builder owner = Owner.newBuilder().setSession(session.value()).setTag(tag);
        SessionRow row = view.get(Tables.SESSIONS, key(session));
        if (row != null) {
            owner.setClientName(row.getClientName()).setHost(row.getHost());
        }
        return owner.build();
    }

    /** Returns the number of commands of the session that wait. */
    static int waiting(View view, SessionId session) {
        return view.require(Tables.SESSIONS, key(session)).getWaiting();
    }

    static Key key(SessionId session) {
        return Tables.SESSIONS.key(session.value());
    }

    /** Opens a session. Its id is a new revision. */
    SessionId open(OpenSession open) {
        SessionId session = new SessionId(context.nextRevision());
        SessionRow.Builder row = SessionRow.newBuilder()
                .setSecret(open.getSecret())
                .setAcknowledgesAtOnce(open.getAcknowledgesAtOnce())
                .setClientName(open.getClientName())
                .setHost(open.getHost())
                .setTtl(open.getTtlNanos())
                .setModeValue(open.getModeValue())
                .setUser(open.getUser());
        if (context.version() >= ClusterVersions.QUOTAS) {
            row.setOutcomeBytes(0);
        }
        context.rows().insert(Tables.SESSIONS, key(session), row.build());
        context.sessionOpened(session);
        return session;
    }

    // Holdings.

    /**
     * Notes that the session holds something of the object. When the session ends, the object frees it ({@link
     * KindMachine#releaseHoldings}).
     */
    public void addHolding(SessionId session, ObjectId object) {
        Key key = Tables.HOLDINGS.key(session.value(), object.value());
        // The id of a new key of a lock table is the current revision. A read of the store would miss all caches.
        boolean isNewId = context.isInCommand() && object.value() == context.revision();
        if (isNewId ? !context.rows().hasNew(key) : context.rows().get(Tables.HOLDINGS, key) == null) {
            context.rows().insertUnread(Tables.HOLDINGS, key, HoldingRow.getDefaultInstance());
            count(session, key, +1);
        }
    }

    /** Notes that the session holds nothing of the object any more. */
    public void removeHolding(SessionId session, ObjectId object) {
        Key key = Tables.HOLDINGS.key(session.value(), object.value());
        HoldingRow held = context.rows().get(Tables.HOLDINGS, key);
        if (held != null) {
            context.rows().delete(new View.Row<>(key, held));
            count(session, key, -1);
        }
    }

    /** Returns why the current session may not hold anything of one more object; null if it may. */
    public @Nullable CommandOutcome holdingRefusal(ObjectId object) {
        SessionId session = context.session();
        SessionRow row = context.rows().require(Tables.SESSIONS, key(session));
        if (row.getHoldings() < Limits.HOLDINGS_PER_SESSION || isCountPending(session)) {
            return null;
        }
        return context.rows().get(Tables.HOLDINGS, Tables.HOLDINGS.key(session.value(), object.value())) != null
                ? null
                : CommandOutcome.exhausted(
                        "holdings-per-session",
                        "The session holds locks, permits, deliveries or barrier actions of " + row.getHoldings()
                                + " objects, which is the limit. Release some first.");
    }

    // Counters.

    /** Adds to the number of the session's commands that wait. */
    void countWaiting(SessionId session, int change) {
        change(session, row -> row.setWaiting(Math.max(0, row.getWaiting() + change)));
    }

    /**
     * Counts a row of HOLDINGS or HANDLES that was added or removed. Does nothing if the session has ended, or if the
     * migration will count the row.
     */
    void count(SessionId session, Key counted, int change) {
        if (context.isAheadOfMigration(counted)) {
            return;
        }
        change(
                session,
                row -> counted.startsWith(Tables.HANDLES.key())
                        ? row.setHandles(Math.max(0, row.getHandles() + change))
                        : row.setHoldings(Math.max(0, row.getHoldings() + change)));
    }

    /** Returns whether the counts of the session may differ between replicas, so that they must decide nothing. */
    private boolean isCountPending(SessionId session) {
        return context.isAheadOfMigration(key(session));
    }

    /** Returns why the current session may not have one more handle; null if it may. */
    @Nullable
    CommandOutcome handleRefusal() {
        int handles =
                context.rows().require(Tables.SESSIONS, key(context.session())).getHandles();
        return handles < Limits.HANDLES_PER_SESSION || isCountPending(context.session())
                ? null
                : CommandOutcome.exhausted(
                        "handles-per-session",
                        "The session has handles to " + handles + " anonymous objects, which is the limit."
                                + " Drop handles that it does not need any more, or give the objects names.");
    }

    private void change(SessionId session, UnaryOperator<SessionRow.Builder> change) {
        Key key = key(session);
        SessionRow row = context.rows().get(Tables.SESSIONS, key);
        if (row != null) {
            context.rows()
                    .upsert(Tables.SESSIONS, key, change.apply(row.toBuilder()).build());
        }
    }

    /** Returns the user of a session, without counting work; {@link Rows#user} if there is no such session. */
    static long userOf(Rows rows, long session) {
        SessionRow row = rows.uncounted(() -> rows.get(Tables.SESSIONS, Tables.SESSIONS.key(session)));
        return row == null ? rows.user() : row.getUser();
    }
}
