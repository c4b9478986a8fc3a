// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;

/** Generates lock tables and the commands of their keys. */
public final class LockTableGenerator implements KindGenerator {
    private final RLockGenerator locks = new RLockGenerator();

    static String key(SeededRandom random) {
        return random.pick(List.of("a", "a", "b", "c"));
    }

    static Parameters ofKeys(Parameters table) {
        return Parameters.newBuilder()
                .setRlock(table.getLockTable().getEachKey())
                .build();
    }

    @Override
    public int weight() {
        return 3;
    }

    @Override
    public int crowdWeight() {
        return 1;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(LockKeys.LOCK_TABLES, KeyLocks.LOCK_KEYS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return LockTableDsl.table(locks.parameters(random, world));
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return LockTableDsl.table(locks.persistentParameters(ofKeys(parameters)));
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new LockTableModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        return LockTableDsl.withKey(key(random), locks.taking(random, object));
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        return List.of(LockTableDsl.withKey(key(random), LockDsl.force(new ObjectId(object))));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        return LockTableDsl.withKey(key(random), locks.command(random, object, session, world));
    }

    @Override
    public void appendRare(RareOperations rare) {
        long table = rare.open(
                "rare/locks", "lock_table { each_key { lock_delay_nanos: 1 on_deadlock: ON_DEADLOCK_WAIT } }");
        String key = "lock { object: " + table + " key: 'key' ";
        long token = rare.done(key + "acquire { owner_tag: 1 lease_nanos: 1000000000 } }")
                .getLock()
                .getAcquired()
                .getToken();
        rare.done(key + "extend { owner_tag: 1 token: " + token + " lease_nanos: 2000000000 } }");
        long lock = rare.open("rare/leased", "rlock {}");
        rare.done("lock { object: " + lock + " acquire { lease_nanos: 1000000000 } }");
        long condition = rare.open("rare/paused", "condition { lock: " + lock + " }");
        rare.done("condition { object: " + condition + " wait { timeout_nanos: 0 } }");
    }
}
