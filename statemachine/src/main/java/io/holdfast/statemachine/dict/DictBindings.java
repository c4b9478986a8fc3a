// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.DictBinding;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictHolderRow;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.rows.SessionEndRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;

/**
 * Index of the entries of one dict that end with a session. A session with such entries has the dict as a holding.
 *
 * <p>A clear leaves the index to a sweep, and does not visit the sessions. Their holdings stay until they end, or until
 * the dict is deleted.
 */
record DictBindings(ApplyContext context, ObjectId object) {
    /** Keys of bound entries: {@code contents | session | order -> DictOrderRow}. */
    static final Table<DictOrderRow> DICT_BINDINGS = Table.of(
                    75, "DICT_BINDINGS", DictOrderRow.parser(), ClusterVersions.BOUND_ENTRIES)
            .with(RowUsage.none(), RowWeight.of(DictOrderRow::getKey), Buffering.CACHED);
    /** Sessions that have bound entries: {@code object | session -> DictHolderRow}. */
    static final Table<DictHolderRow> DICT_HOLDERS =
            Table.withoutValues(76, "DICT_HOLDERS", DictHolderRow.parser(), ClusterVersions.BOUND_ENTRIES);

    /** Rows that are read at once while a session ends. */
    private static final int CHUNK_ROWS = 64;

    /** Adds a bound entry, and returns the row of the dict with its new counts. */
    DictRow add(DictRow dict, Value key, DictEntryRow entry) {
        SessionId session = new SessionId(entry.getSession());
        context.rows()
                .upsert(
                        DICT_BINDINGS,
                        bindingKey(dict, entry),
                        DictOrderRow.newBuilder().setKey(key).build());
        DictHolderRow holder = context.rows().get(DICT_HOLDERS, holderKey(session));
        DictHolderRow.Builder more = DictHolderRow.newBuilder()
                .setContents(dict.getContents())
                .setCount(1)
                .setHead(entry.getOrder());
        if (holder == null) {
            context.sessions().addHolding(session, object);
        } else if (holder.getContents() == dict.getContents()) {
            more.setCount(holder.getCount() + 1).setHead(Math.min(holder.getHead(), entry.getOrder()));
        }
        context.rows().upsert(DICT_HOLDERS, holderKey(session), more.build());
        return dict.toBuilder()
                .setBound(dict.getBound() + 1)
                .setHolders(dict.getHolders() + (holder == null ? 1 : 0))
                .build();
    }

    /** Removes a bound entry, and returns the row of the dict with its new counts. */
    DictRow remove(DictRow dict, DictEntryRow entry) {
        SessionId session = new SessionId(entry.getSession());
        context.rows().deleteUnread(DICT_BINDINGS, bindingKey(dict, entry));
        DictHolderRow holder = context.rows().require(DICT_HOLDERS, holderKey(session));
        DictRow fewer = dict.toBuilder().setBound(dict.getBound() - 1).build();
        if (holder.getCount() == 1) {
            return removeHolder(fewer, session);
        }
        context.rows()
                .upsert(
                        DICT_HOLDERS,
                        holderKey(session),
                        holder.toBuilder().setCount(holder.getCount() - 1).build());
        return fewer;
    }

    /** Removes a session that has no bound entry left, and returns the row of the dict with its new count. */
    DictRow removeHolder(DictRow dict, SessionId session) {
        context.rows().deleteUnread(DICT_HOLDERS, holderKey(session));
        context.sessions().removeHolding(session, object);
        return dict.toBuilder().setHolders(dict.getHolders() - 1).build();
    }

    /** Returns whether the dict is a holding of the session. */
    boolean isHolder(SessionId session) {
        return context.rows().get(DICT_HOLDERS, holderKey(session)) != null;
    }

    /**
     * Returns the keys of the first entries of a holder, which the caller is going to remove. The next search begins at
     * the first of them, and so skips the tombstones of earlier ones.
     */
    List<Value> first(DictRow dict, SessionId session) {
        DictHolderRow holder = context.rows().require(DICT_HOLDERS, holderKey(session));
        Key from = DICT_BINDINGS.key(dict.getContents(), session.value(), holder.getHead());
        Key end = DICT_BINDINGS.key(dict.getContents(), session.value()).afterPrefix();
        List<View.Row<DictOrderRow>> rows = context.rows().some(DICT_BINDINGS, from, end, CHUNK_ROWS);
        if (!rows.isEmpty()) {
            long head = rows.get(0).key().number(2);
            context.rows()
                    .upsert(
                            DICT_HOLDERS,
                            holderKey(session),
                            holder.toBuilder().setHead(head).build());
        }
        return rows.stream().map(row -> row.row().getKey()).toList();
    }

    /** Returns the deadline of an entry that stays for the successor of its ending session; 0 if it does not stay. */
    long keptUntil(DictEntryRow entry) {
        if (context.version() < ClusterVersions.KEPT_ENTRIES || entry.getTag() == 0) {
            return 0;
        }
        SessionEndRow end = context.rows().get(Tables.SESSION_ENDS, Tables.SESSION_ENDS.key(entry.getSession()));
        if (end == null || !end.getKeptTagsList().contains(entry.getTag())) {
            return 0;
        }
        long ttl = context.rows()
                .require(Tables.SESSIONS, Tables.SESSIONS.key(entry.getSession()))
                .getTtl();
        long deadline = context.timers().deadlineIn(ttl);
        return entry.getDeadline() == 0 ? deadline : Math.min(deadline, entry.getDeadline());
    }

    /** Returns whether an entry has outlived its session for a command with this binding. */
    static boolean isKeptFor(DictEntryRow entry, DictBinding binding) {
        return entry.getSession() == 0 && entry.getTag() != 0 && entry.getTag() == binding.getTag();
    }

    private static Key bindingKey(DictRow dict, DictEntryRow entry) {
        return DICT_BINDINGS.key(dict.getContents(), entry.getSession(), entry.getOrder());
    }

    private Key holderKey(SessionId session) {
        return DICT_HOLDERS.key(object.value(), session.value());
    }
}
