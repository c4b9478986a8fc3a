// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.ServedRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Continues in later entries the work that earlier entries began: it ends sessions (SESSION_ENDS), serves the waiters
 * of an object or refuses those of a deleted one (SERVED), and removes what ended sessions leave behind
 * (SESSION_REMAINS).
 *
 * <p>The rows of each table are processed in the order of their keys, and each gets at most half of the work that is
 * left, so that a long task does not stop the others. If an entry has no full share for each row that clients wait for,
 * the next entry begins with the first row that had none.
 */
final class DeferredWork {
    /** Maximum rows of one table per entry. With more, their shares of the work would be too small. */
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

        /** Returns the rows from that id on; the first rows if there are none. */
        List<? extends View.Row<?>> next(long id) {
            if (!possible) {
                return List.of();
            }
            if (id != 0 && table.key(id).compareTo(first) > 0) {
                List<? extends View.Row<?>> later = scan(table.key(id));
                if (!later.isEmpty()) {
                    return later;
                }
            }
            List<? extends View.Row<?>> rows = scan(first);
            if (rows.isEmpty()) {
                possible = false;
            } else {
                first = rows.get(0).key();
            }
            return rows;
        }

        private List<? extends View.Row<?>> scan(Key from) {
            Rows all = context.rows();
            return all.uncounted(() -> all.scan(table, from, table.key().afterPrefix(), MAX_ROWS_PER_ENTRY));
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
        MetaRow.Builder meta = context.meta();
        if (!isPending()) {
            meta.setNextEnding(0).setNextServed(0);
            return;
        }
        meta.setNextEnding(each(ends, meta.getNextEnding(), limit(), id -> sessionEnds.resume(new SessionId(id))));
        meta.setNextServed(each(served, meta.getNextServed(), limit(), id -> serve(new ObjectId(id))));
    }

    private long limit() {
        return context.budget().deferred(context.rows().work());
    }

    /** Removes what ended sessions left behind, for which no client waits, up to that total work. */
    void remove(long maxWork) {
        if (remains.possible) {
            each(remains, 0, maxWork, id -> sessionEnds.removeRemains(new SessionId(id)));
        }
    }

    /** Continues the tasks from an id on, and returns the id for the next entry; 0 for the first row. */
    private long each(Pending pending, long from, long maxWork, LongConsumer part) {
        boolean takesTurns = context.version() >= ClusterVersions.SHARED_WORK;
        List<? extends View.Row<?>> rows = pending.next(from);
        int turns = 0;
        for (int i = 0; i < rows.size() && (i == 0 || context.rows().work() < maxWork); i++) {
            Key key = rows.get(i).key();
            long done = context.rows().work();
            long left = Math.max(0, maxWork - done);
            long share = takesTurns ? WorkBudget.turn(left, rows.size() - i) : left / 2;
            context.limitWork(done + share);
            if (!context.attempt("deferred " + pending.table + " " + key, () -> part.accept(key.number(0)))) {
                drop(pending.table, key); // otherwise every entry would meet the fault again
            }
            context.access().settle();
            context.usage().settle(); // the next part may depend on a quota
            context.events().seal();
            context.rows().actFor(0);
            turns += i == 0 || share >= WorkBudget.LEAST_SHARE ? 1 : 0;
        }
        boolean isAtEnd = turns == rows.size() && turns < MAX_ROWS_PER_ENTRY;
        return isAtEnd || !takesTurns ? 0 : rows.get(turns - 1).key().number(0) + 1;
    }

    private <R extends MessageLite> void drop(Table<R> table, Key key) {
        if (context.rows().get(table, key) != null) {
            context.rows().delete(table, key);
        }
    }

    /** Serves the waiters of the object in this entry, as far as it has work left. */
    void serveNow(ObjectId object) {
        Key key = Tables.SERVED.key(object.value());
        if (context.rows().get(Tables.SERVED, key) == null) {
            context.rows().insertUnread(Tables.SERVED, key, ServedRow.getDefaultInstance());
        }
        serve(object);
    }

    private void serve(ObjectId object) {
        Key key = Tables.SERVED.key(object.value());
        ServedRow row = context.rows().get(Tables.SERVED, key);
        if (row == null) {
            return; // an earlier step of this entry has served or deleted the object
        }
        context.rows().delete(Tables.SERVED, key);
        context.nextRevision();
        ObjectRow live = ObjectRegistry.findHome(context.rows(), object);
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
        Key next = context.mayServe(object) ? context.waiters().endDeleted(object, from) : null;
        if (next != null) {
            Key key = Tables.SERVED.key(object.value());
            served.add(key);
            ServedRow rest = ServedRow.newBuilder().setFrom(next.toByteString()).build();
            context.rows().upsert(Tables.SERVED, key, rest);
        }
    }
}
