// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.OnDeadlock;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates locks and their commands. */
public final class LockGenerator implements KindGenerator {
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
        return List.of(Tables.LOCKS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        LockParameters.Builder lock = LockParameters.newBuilder();
        switch (random.below(6)) {
            case 0 -> lock.setLockDelayNanos(15);
            case 1 -> lock.setOwnership(Ownership.OWNERSHIP_NONE);
            case 2 -> lock.setOnDeadlock(OnDeadlock.ON_DEADLOCK_REFUSE);
            case 3 -> lock.setOnDeadlock(OnDeadlock.ON_DEADLOCK_WAIT);
            default -> {}
        }
        if (random.oneIn(20)) {
            lock.setOwnership(Ownership.OWNERSHIP_NONE).setOnDeadlock(OnDeadlock.ON_DEADLOCK_REFUSE);
        }
        return Parameters.newBuilder().setLock(lock).build();
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        LockParameters lock = parameters.getLock();
        boolean uncertain = lock.getOwnership() == Ownership.OWNERSHIP_NONE
                && lock.getOnDeadlock() == OnDeadlock.ON_DEADLOCK_REFUSE;
        return uncertain ? RefusalCode.INVALID_ARGUMENT : null;
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        if (parameters.getLock().getOnDeadlock() != OnDeadlock.ON_DEADLOCK_DEFAULT) {
            return parameters;
        }
        Parameters.Builder persistent = parameters.toBuilder();
        persistent.getLockBuilder().setOnDeadlock(OnDeadlock.ON_DEADLOCK_WAIT);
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
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        ObjectId lock = new ObjectId(object);
        return List.of(LockDsl.force(lock), LockDsl.acquire(lock, 9));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        return RandomLockCommands.any(random, object, session, world);
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasLock() && !command.getLock().hasForceRelease();
    }

    @Override
    public Object watchedAtCreation() {
        return List.of();
    }
}
