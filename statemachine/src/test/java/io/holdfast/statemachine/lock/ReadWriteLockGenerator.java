// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;

/** Generates read/write locks and their commands. */
public final class ReadWriteLockGenerator implements KindGenerator {
    private final RLockGenerator rlock = new RLockGenerator();

    @Override
    public int weight() {
        return 3;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(Tables.LOCKS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return ReadWriteLockDsl.of(rlock.parameters(random, world));
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return ReadWriteLockDsl.of(rlock.persistentParameters(ReadWriteLockDsl.asRLock(parameters)));
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new ReadWriteLockModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        return inAnyMode(random, RandomLockCommands.taking(random, object));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        Command.Builder command = RandomLockCommands.any(random, object, session, world);
        return world.object(object) instanceof ReadWriteLockModel ? inAnyMode(random, command) : command;
    }

    private static Command.Builder inAnyMode(SeededRandom random, Command.Builder command) {
        return random.oneIn(3) ? command : ReadWriteLockDsl.shared(command);
    }

    @Override
    public void appendRare(RareOperations rare) {
        long id = rare.open(
                "rare/rw",
                "read_write_lock { both_modes { lock_delay_nanos: 86400000000000 on_deadlock: ON_DEADLOCK_WAIT } }");
        String read = "lock { object: " + id + " shared: true ";
        rare.done(read + "acquire { owner_tag: 1 } }");
        rare.done(read + "acquire { owner_tag: 2 lease_nanos: 1 } }");
    }

    @Override
    public Object watchedAtCreation() {
        return List.of();
    }
}
