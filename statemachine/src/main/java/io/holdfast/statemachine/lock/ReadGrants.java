// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.ReadSessionRow;
import io.holdfast.statemachine.rows.ReadTokenRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Grants of the read lock of a read/write lock. Each is a {@link LockRow} of its own, with the fields of a held RLock.
 * They are kept under a number that a forced release replaces, so that it ends any number of grants at once. The timer
 * of a lease has the token as its ticket. Callers write the rows of the lock that the methods return.
 */
final class ReadGrants {
    /** Grants by owner: {@code read grants | session | tag -> LockRow}. */
    static final Table<LockRow> READ_GRANTS = Table.of(
                    88, "READ_GRANTS", LockRow.parser(), ClusterVersions.READ_WRITE_LOCKS)
            .with(RowUsage.none(), RowWeight.of(LockRow::getProclaimed), Buffering.CACHED);

    /** Sessions with grants, which spare each release a scan: {@code read grants | session -> ReadSessionRow}. */
    static final Table<ReadSessionRow> READ_SESSIONS =
            Table.withoutValues(89, "READ_SESSIONS", ReadSessionRow.parser(), ClusterVersions.READ_WRITE_LOCKS);

    private ReadGrants() {}

    /** Returns whether the lock is a read/write lock. */
    static boolean areAllowed(LockRow lock) {
        return lock.getReadGrants() != 0;
    }

    /** Returns whether a reader holds the lock, or may still run although it has expired. */
    static boolean excludeWriters(LockRow lock) {
        return lock.getReaders() > 0 || lock.getWritersClosedUntil() != 0;
    }

    static @Nullable LockRow find(View view, LockRow lock, long session, long tag) {
        return lock.getReaders() == 0
                ? null
                : view.get(READ_GRANTS, READ_GRANTS.key(lock.getReadGrants(), session, tag));
    }

    static LockRow require(View view, LockRow lock, long session, long tag) {
        return view.require(READ_GRANTS, READ_GRANTS.key(lock.getReadGrants(), session, tag));
    }

    static @Nullable LockRow withToken(View view, LockRow lock, long token) {
        ReadTokenRow owner = view.get(Tables.READ_TOKENS, Tables.READ_TOKENS.key(lock.getReadGrants(), token));
        return owner == null ? null : require(view, lock, owner.getSession(), owner.getTag());
    }

    static boolean hasAny(View view, LockRow lock, long session) {
        return lock.getReaders() > 0
                && view.get(READ_SESSIONS, READ_SESSIONS.key(lock.getReadGrants(), session)) != null;
    }

    static List<LockRow> oldest(View view, LockRow lock, int limit) {
        if (lock.getReaders() == 0) {
            return List.of();
        }
        Key from = Tables.READ_TOKENS.key(lock.getReadGrants(), lock.getReadersFrom());
        Key to = Tables.READ_TOKENS.key(lock.getReadGrants()).afterPrefix();
        return view.scan(Tables.READ_TOKENS, from, to, limit).stream()
                .map(owner -> require(
                        view, lock, owner.row().getSession(), owner.row().getTag()))
                .toList();
    }

    /** Returns grants of the session from that tag on. The tag lets a scan skip the tombstones of removed grants. */
    static List<LockRow> ofSession(View view, LockRow lock, long session, long fromTag, int limit) {
        Key from = READ_GRANTS.key(lock.getReadGrants(), session, fromTag);
        Key to = READ_GRANTS.key(lock.getReadGrants(), session).afterPrefix();
        return view.scan(READ_GRANTS, from, to, limit).stream()
                .map(View.Row::row)
                .toList();
    }

    /** Returns why an owner with this grant, or without one, may not have one more hold; null if it may. */
    static @Nullable CommandOutcome refusal(LockRow lock, @Nullable LockRow own) {
        if (own != null && own.getHolds() == Integer.MAX_VALUE) {
            return CommandOutcome.refused(
                    RefusalCode.OUT_OF_RANGE,
                    "The owner has " + Integer.MAX_VALUE + " holds of the read lock, which is the limit.");
        }
        return own != null || lock.getReaders() < Limits.READERS_PER_LOCK
                ? null
                : CommandOutcome.exhausted(
                        "readers-per-lock",
                        lock.getReaders() + " owners hold the read lock, which is the limit. Try again later.");
    }

    /** Completes the first waiter, which is a reader, while there is no writer. */
    static LockRow serve(ApplyContext context, ObjectId object, LockRow lock, Waiter first) {
        WaiterRow row = first.row();
        LockOwnership.write(context, object, lock); // a guard may name this lock
        CommandOutcome outcome = context.guards().refusal(row.getGuardsList());
        if (outcome == null) {
            outcome = refusal(lock, find(context.rows(), lock, row.getSession(), row.getTag()));
        }
        LockRow after = lock;
        if (outcome == null) {
            context.nextRevision();
            after = addHold(context, object, lock, row.getSession(), row.getTag(), row.getLease());
            LockRow grant = require(context.rows(), after, row.getSession(), row.getTag());
            outcome = LockOwnership.acquired(context, object, grant, first.ticket(), row.getSince());
        }
        return after.toBuilder()
                .setWaiters(context.waiters().end(lock.getWaiters(), first, outcome))
                .build();
    }

    /** Adds a hold to the owner's grant, or makes a grant whose token is the current revision. */
    static LockRow addHold(ApplyContext context, ObjectId object, LockRow lock, long session, long tag, long lease) {
        LockRow own = find(context.rows(), lock, session, tag);
        if (own != null) {
            LockRow again = own.toBuilder().setHolds(own.getHolds() + 1).build();
            update(context, object, lock, again, LockLeases.isLonger(context, own, lease) ? lease : 0);
            return lock;
        }
        long token = context.revision();
        LockRow grant = LockRow.newBuilder()
                .setReentrant(true)
                .setToken(token)
                .setSession(session)
                .setTag(tag)
                .setHolds(1)
                .setSince(context.now())
                .build();
        update(context, object, lock, grant, lease);
        ReadTokenRow owner = ReadTokenRow.newBuilder()
                .setLock(object.value())
                .setSession(session)
                .setTag(tag)
                .build();
        context.rows().insertUnread(Tables.READ_TOKENS, Tables.READ_TOKENS.key(lock.getReadGrants(), token), owner);
        count(context, lock.getReadGrants(), session, +1);
        context.sessions().addHolding(new SessionId(session), object);
        context.events()
                .record(
                        object,
                        event -> event.getGrantedBuilder()
                                .setToken(token)
                                .setSession(session)
                                .setShared(true));
        return lock.toBuilder()
                .setReaders(lock.getReaders() + 1)
                .setReadersFrom(lock.getReaders() == 0 ? token : lock.getReadersFrom())
                .build();
    }

    /** Writes a grant, with a lease that begins now, or with its previous one if {@code lease} is 0. */
    static void update(ApplyContext context, ObjectId object, LockRow lock, LockRow grant, long lease) {
        LockRow.Builder changed = grant.toBuilder();
        if (lease != 0) {
            disarm(context, object, grant);
            changed.setLeaseUntil(context.timers().deadlineIn(lease));
            context.timers().arm(changed.getLeaseUntil(), object, grant.getToken(), grant.getSession());
        }
        context.rows()
                .upsert(
                        READ_GRANTS,
                        READ_GRANTS.key(lock.getReadGrants(), grant.getSession(), grant.getTag()),
                        changed.build());
    }

    /**
     * Ends a grant with all its holds.
     *
     * @param expired whether its owner may still run, so that the lock delay applies
     */
    static LockRow remove(ApplyContext context, ObjectId object, LockRow lock, LockRow grant, boolean expired) {
        context.rows().deleteUnread(Tables.READ_TOKENS, Tables.READ_TOKENS.key(lock.getReadGrants(), grant.getToken()));
        LockRow after = lock.toBuilder().setReaders(lock.getReaders() - 1).build();
        removeRows(context, object, after, lock.getReadGrants(), grant);
        context.events()
                .record(
                        object,
                        event -> event.getReleasedBuilder()
                                .setToken(grant.getToken())
                                .setSession(grant.getSession())
                                .setShared(true));
        if (!expired || lock.getDelay() == 0) {
            return after;
        }
        long until = context.timers().deadlineIn(lock.getDelay());
        LockRow open = openForWriters(context, object, after);
        context.timers().arm(until, object, object.value());
        return open.toBuilder().setWritersClosedUntil(until).build();
    }

    /** Ends all grants and their lock delay. One event with the token 0 reports it, and a sweep removes the rows. */
    static LockRow removeAll(ApplyContext context, ObjectId object, LockRow lock) {
        LockRow open = openForWriters(context, object, lock);
        if (lock.getReaders() == 0) {
            return open;
        }
        context.sweeps().add(Contents.READ_GRANTS, lock.getReadGrants());
        context.events().record(object, event -> event.getReleasedBuilder().setShared(true));
        return open.toBuilder().clearReaders().setReadGrants(context.revision()).build();
    }

    /** Ends the lock delay of the readers. */
    static LockRow openForWriters(ApplyContext context, ObjectId object, LockRow lock) {
        if (lock.getWritersClosedUntil() == 0) {
            return lock;
        }
        context.timers().disarmIfArmed(lock.getWritersClosedUntil(), object, object.value());
        return lock.toBuilder().clearWritersClosedUntil().build();
    }

    static SweepProgress sweep(ApplyContext context, long number, @Nullable Key from, int limit) {
        return context.sweeps().remove(Tables.READ_TOKENS, number, from, limit, owner -> {
            ObjectId object = new ObjectId(owner.getLock());
            LockRow lock = Objects.requireNonNullElse(
                    LockOwnership.find(context.rows(), object), LockRow.getDefaultInstance());
            LockRow grant =
                    context.rows().require(READ_GRANTS, READ_GRANTS.key(number, owner.getSession(), owner.getTag()));
            removeRows(context, object, lock, number, grant);
        });
    }

    /** Removes a grant that is kept under that number, and the holding if the session has nothing else of the lock. */
    private static void removeRows(ApplyContext context, ObjectId object, LockRow lock, long number, LockRow grant) {
        long session = grant.getSession();
        disarm(context, object, grant);
        context.rows().deleteUnread(READ_GRANTS, READ_GRANTS.key(number, session, grant.getTag()));
        count(context, number, session, -1);
        if (lock.getSession() != session && !hasAny(context.rows(), lock, session)) {
            context.sessions().removeHolding(new SessionId(session), object);
        }
    }

    private static void disarm(ApplyContext context, ObjectId object, LockRow grant) {
        if (LockLeases.has(grant)) {
            context.timers().disarmIfArmed(grant.getLeaseUntil(), object, grant.getToken());
        }
    }

    private static void count(ApplyContext context, long number, long session, int change) {
        Key key = READ_SESSIONS.key(number, session);
        ReadSessionRow row = context.rows().get(READ_SESSIONS, key);
        int grants = (row == null ? 0 : row.getGrants()) + change;
        if (grants == 0) {
            context.rows().delete(READ_SESSIONS, key);
        } else {
            context.rows()
                    .upsert(
                            READ_SESSIONS,
                            key,
                            ReadSessionRow.newBuilder().setGrants(grants).build());
        }
    }
}
