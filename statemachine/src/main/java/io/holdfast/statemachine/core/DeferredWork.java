// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.ServedRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Continues in later entries the work that earlier entries began: it ends sessions (SESSION_ENDS), serves the waiters
 * of an object or refuses those of a deleted one (SERVED), and removes what ended sessions leave behind
 * (SESSION_REMAINS).
 *
 * <p>The rows of each table are processed in the order of their keys, and each gets half of the work that is left, so
 * that a long task does not stop the others.
 */
final class DeferredWork {
    /** Maximum rows of one table per entry: each gets half of the work that is left, so nothing remains for more. */
    private static final int MAX_ROWS_PER_ENTRY = 16;

    private final ApplyContext context;
    private final SessionTeardown sessionEnds;
    private final Pending ends = new Pending(Tables.SESSION_ENDS);
    private final Pending served = new Pending(Tables.SERVED);
    private final Pending remains = new Pending(Tables.SESSION_REMAINS);

    /**
     * Lower bound of the first row of a table, if it may have rows. It is not a part of the state and only saves scans.
     */
    private final class Pending {
        final Table<?> table;
        private Key first;
        private volatile boolean possible = true;

        Pending(Table<?> table) {
            this.table = table;
            this.first = table.key();
        }

        void add(Key key) {
            possible = true;
            first = key.compareTo(first) < 0 ? key : first;
        }

        List<? extends View.Row<?>> next() {
            if (!possible) {
                return List.of();
            }
            Rows all = context.rows();
            List<? extends View.Row<?>> rows =
                    all.uncounted(() -> all.scan(table, first, table.key().afterPrefix(), MAX_ROWS_PER_ENTRY));
            if (rows.isEmpty()) {
                possible = false;
            } else {
                first = rows.get(0).key();
            }
            return rows;
        }
    }

    DeferredWork(ApplyContext context) {
        this.context = context;
        this.sessionEnds = new SessionTeardown(context, this::addSessionEnd, this::addSessionRemains);
    }

    /** Returns whether work may be left. Any thread may call this. */
    boolean isPending() {
        return ends.possible || served.possible || remains.possible;
    }

    SessionTeardown sessionEnds() {
        return sessionEnds;
    }

    private void addSessionEnd(SessionId session) {
        ends.add(Tables.SESSION_ENDS.key(session.value()));
    }

    private void addSessionRemains(SessionId session) {
        remains.add(Tables.SESSION_REMAINS.key(session.value()));
    }

    /** Lets later entries serve the waiters of the object. */
    void serveLater(ObjectId object) {
        Key key = Tables.SERVED.key(object.value());
        served.add(key);
        if (context.rows().get(Tables.SERVED, key) == null) {
            context.rows().insert(Tables.SERVED, key, ServedRow.getDefaultInstance());
        }
    }

    /** Does this entry's share of the work that clients wait for: ends of sessions and of waits. */
    void resume() {
        long max = context.budget().deferred();
        each(ends, max, key -> sessionEnds.resume(new SessionId(key.number(0))));
        each(served, max, key -> serve(new ObjectId(key.number(0))));
    }

    /** Removes what ended sessions left behind, for which no client waits, up to that total work. */
    void remove(long maxWork) {
        each(remains, maxWork, key -> sessionEnds.removeRemains(new SessionId(key.number(0))));
    }

    private void each(Pending pending, long maxWork, Consumer<Key> part) {
        for (View.Row<?> row : pending.next()) {
            long done = context.rows().work();
            context.limitWork(done + Math.max(0, maxWork - done) / 2);
            if (!context.attempt("deferred " + pending.table + " " + row.key(), () -> part.accept(row.key()))) {
                drop(pending.table, row.key()); // otherwise every entry would meet the fault again
            }
            context.usage().settle(); // the next part may depend on a quota
            if (context.rows().work() >= maxWork) {
                return;
            }
        }
    }

    private <R extends MessageLite> void drop(Table<R> table, Key key) {
        if (context.rows().get(table, key) != null) {
            context.rows().delete(table, key);
        }
    }

    private void serve(ObjectId object) {
        Key key = Tables.SERVED.key(object.value());
        ServedRow row = context.rows().get(Tables.SERVED, key);
        if (row == null) {
            return; // an earlier step of this entry has served or deleted the object
        }
        context.rows().delete(Tables.SERVED, key);
        context.nextRevision();
        ObjectRow live = ObjectRegistry.find(context.rows(), object);
        if (live != null) {
            context.machine(live.getKind()).serveWaiters(context, object);
        } else {
            refuseWaiters(object, row.getFrom().isEmpty() ? null : Key.of(row.getFrom()));
        }
    }

    /**
     * Refuses the waiters of a deleted object, as many as there is work for. Later entries refuse the rest.
     *
     * @param from the key to continue from; null for the first
     */
    void refuseWaiters(ObjectId object, @Nullable Key from) {
        Key next = context.waiters().endDeleted(object, from);
        if (next != null) {
            Key key = Tables.SERVED.key(object.value());
            served.add(key);
            ServedRow rest = ServedRow.newBuilder().setFrom(next.toByteString()).build();
            context.rows().upsert(Tables.SERVED, key, rest);
        }
    }
}
