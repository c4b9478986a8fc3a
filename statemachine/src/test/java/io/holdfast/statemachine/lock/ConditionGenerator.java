// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates conditions and their commands. */
public final class ConditionGenerator implements KindGenerator {
    @Override
    public int weight() {
        return 2;
    }

    @Override
    public int crowdWeight() {
        return 1;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(Tables.CONDITIONS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        List<Long> locks = world.objects().stream()
                .filter(LockModel.class::isInstance)
                .map(object -> object.id)
                .toList();
        long lock = locks.isEmpty() || random.oneIn(20) ? world.liveObject(random) : random.pick(locks);
        return ConditionDsl.parameters(new ObjectId(lock));
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        long lock = parameters.getCondition().getLock();
        ObjectModel object = world.object(lock);
        if (!(object instanceof LockModel)) {
            return WorldModel.missing(lock, object != null);
        }
        return world.canBeReferredTo(lock) ? null : RefusalCode.OBJECT_DELETED;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new ConditionModel(id, parameters);
    }

    @Override
    public List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        List<Command.Builder> crowd = new ArrayList<>();
        if (world.object(object) instanceof ConditionModel model) {
            long tag = RandomLockCommands.tag(random);
            for (int i = random.between(2, most / 2); i > 0; i--) {
                crowd.add(LockDsl.acquireAs(tag, new ObjectId(model.lock())));
                crowd.add(ConditionDsl.await(new ObjectId(object), tag, 0));
            }
        }
        return crowd;
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        if (!(world.object(object) instanceof ConditionModel model)) {
            return List.of();
        }
        ObjectId condition = new ObjectId(object);
        ObjectId lock = new ObjectId(model.lock());
        long tag = RandomLockCommands.tag(random);
        return List.of(
                LockDsl.acquireAs(tag, lock),
                ConditionDsl.wakeAll(condition, tag, 0),
                ConditionDsl.await(condition, tag, 0, 200),
                LockDsl.acquireAs(tag, lock),
                ConditionDsl.wake(condition, tag, 0, 1),
                LockDsl.releaseAs(tag, lock, 0));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId condition = new ObjectId(object);
        if (!(world.object(object) instanceof ConditionModel model)) {
            return ConditionDsl.await(condition, RandomLockCommands.tag(random), 0);
        }
        boolean mayTry = !(world.object(model.lock()) instanceof LockModel lock) || lock.isHeldBy(session);
        if (!mayTry && !random.oneIn(4)) {
            return RandomLockCommands.taking(random, model.lock());
        }
        long tag = RandomLockCommands.holder(random, model.lock(), session, world);
        long token = random.oneIn(3) ? world.anyToken(random, model.lock()) : 0;
        return switch (random.below(12)) {
            case 0, 1, 2 -> ConditionDsl.await(condition, tag, token);
            case 3 -> ConditionDsl.await(condition, tag, token, 0);
            case 4, 5, 6, 7 -> ConditionDsl.await(condition, tag, token, random.between(1, 40));
            case 8 -> ConditionDsl.wakeAll(condition, tag, token);
            case 9 -> LockDsl.releaseAs(tag, new ObjectId(model.lock()), token);
            default -> ConditionDsl.wake(condition, tag, token, random.below(4));
        };
    }
}
