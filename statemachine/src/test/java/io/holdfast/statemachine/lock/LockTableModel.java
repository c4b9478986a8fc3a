// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.KeyInspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.LockTableInspection;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Model of a lock table: an RLock for each key, which exists while it is not idle. */
final class LockTableModel extends ObjectModel {
    private final TreeMap<String, KeyModel> keys = new TreeMap<>();
    private boolean isDestroyed;

    LockTableModel(long id, Parameters parameters) {
        super(id, Kind.KIND_LOCK_TABLE, parameters);
    }

    private final class KeyModel extends LockModel {
        private final LockTableModel table = LockTableModel.this;
        private final String key;

        KeyModel(long id, String key) {
            super(id, LockTableGenerator.ofKeys(LockTableModel.this.parameters));
            this.key = key;
        }

        @Override
        public boolean isDeleted() {
            return isDestroyed;
        }

        @Override
        long idInGrants() {
            return id;
        }

        @Override
        boolean isNamedBy(DeadlockLink link) {
            return link.getObject() == table.id && link.getName().equals(table.name() + "[" + key + "]");
        }

        @Override
        Command.Builder addressed(Command.Builder command) {
            command.getLockBuilder().setObject(table.id).setKey(key);
            return command;
        }

        @Override
        public boolean isUnserved(WorldModel world) {
            return !isDestroyed && super.isUnserved(world);
        }

        @Override
        public void serve(WorldModel world) {
            super.serve(world);
            settle(world);
        }

        @Override
        public void waitEnded(WorldModel world, ModelWait wait) {
            settle(world);
        }

        @Override
        public void sessionEnds(WorldModel world, long session, boolean expired) {
            if (!isDestroyed) {
                super.sessionEnds(world, session, expired);
                settle(world);
            }
        }

        @Override
        public void onTimer(WorldModel world) {
            if (!isDestroyed) {
                super.onTimer(world);
                settle(world);
            }
        }

        void settle(WorldModel world) {
            world.touched(table.id);
            if (isIdle() && keys.remove(key, this)) {
                world.keys.remove(this);
            }
        }
    }

    @Override
    public void apply(WorldModel world, Command command) {
        String name = command.getLock().getKey();
        long next = world.keys.nextId(); // first, because it may serve waiters
        KeyModel key = keys.get(name);
        if (key == null) {
            key = new KeyModel(command.getLock().hasAcquire() ? next : -1, name);
            keys.put(name, key);
            world.keys.add(key);
        }
        key.apply(world, command);
        key.settle(world);
    }

    @Override
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        List<KeyModel> held =
                keys.values().stream().filter(key -> key.isHeldBy(session)).toList();
        return held.isEmpty() ? null : random.pick(held).duty(random, session, world);
    }

    @Override
    public void destroy(WorldModel world) {
        isDestroyed = true;
        keys.values().forEach(world.keys::deleted);
    }

    @Override
    public void check(View view, WorldModel world) {
        List<String> right =
                keys.values().stream().map(key -> key.key + "=" + key.id).toList();
        List<String> rows = view.scan(KeyLocks.LOCK_KEYS, KeyLocks.LOCK_KEYS.key(id), Integer.MAX_VALUE).stream()
                .map(row -> row.key().text(1) + "=" + row.row().getLock())
                .toList();
        int counted =
                view.require(LockKeys.LOCK_TABLES, LockKeys.LOCK_TABLES.key(id)).getKeys();
        unless(
                rows.equals(right) && counted == right.size() && locks(view) == right.size(),
                Invariant.NOTHING_LEFT,
                "table %s counts %s keys and has %s, not %s",
                id,
                counted,
                rows,
                right);
        keys.values().forEach(key -> key.check(view, world));
    }

    private long locks(View view) {
        return view.scan(Tables.LOCKS, Tables.LOCKS.key(), Integer.MAX_VALUE).stream()
                .filter(lock -> lock.row().getTable() == id)
                .count();
    }

    @Override
    public void checkGone(View view) {
        boolean isGone = view.get(LockKeys.LOCK_TABLES, LockKeys.LOCK_TABLES.key(id)) == null
                && view.scan(KeyLocks.LOCK_KEYS, KeyLocks.LOCK_KEYS.key(id), 1).isEmpty()
                && locks(view) == 0;
        unless(isGone, Invariant.NOTHING_LEFT, "lock table %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        String key = random.oneIn(2) ? "" : LockTableGenerator.key(random);
        return Query.newBuilder()
                .setInspect(InspectQuery.newBuilder().setObject(id).setKey(key));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        String only = query.getInspect().getKey();
        LockTableInspection.Builder right = LockTableInspection.newBuilder().setKeysTotal(keys.size());
        for (KeyModel key : keys.values()) {
            LockInspection.Builder state = key.inspection(world);
            if (only.isEmpty()) {
                state.getWaitersBuilder().clearFirst();
            }
            if (only.isEmpty() || only.equals(key.key)) {
                right.addKeys(KeyInspection.newBuilder()
                        .setKey(key.key)
                        .setLock(key.id)
                        .setState(state));
            }
        }
        unless(
                answer.getInspection().getLockTable().equals(right.build()),
                Invariant.SEMANTICS,
                "inspection of table %s: %s, expected %s",
                id,
                answer,
                right);
    }
}
