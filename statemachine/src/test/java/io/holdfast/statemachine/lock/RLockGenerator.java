// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.OnDeadlock;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RLockParameters;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;

/** Generates RLocks and their commands. */
public final class RLockGenerator implements KindGenerator {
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
        RLockParameters.Builder lock = RLockParameters.newBuilder();
        switch (random.below(6)) {
            case 0 -> lock.setLockDelayNanos(15);
            case 1 -> lock.setOnDeadlock(OnDeadlock.ON_DEADLOCK_WAIT);
            case 2 -> lock.setOnDeadlock(OnDeadlock.ON_DEADLOCK_REFUSE);
            default -> {}
        }
        return Parameters.newBuilder().setRlock(lock).build();
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        if (parameters.getRlock().getOnDeadlock() != OnDeadlock.ON_DEADLOCK_DEFAULT) {
            return parameters;
        }
        Parameters.Builder persistent = parameters.toBuilder();
        persistent.getRlockBuilder().setOnDeadlock(OnDeadlock.ON_DEADLOCK_REFUSE);
        return persistent.build();
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new LockModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        return RandomLockCommands.taking(random, object);
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        return RandomLockCommands.any(random, object, session, world);
    }

    @Override
    public Object watchedAtCreation() {
        return List.of();
    }
}
