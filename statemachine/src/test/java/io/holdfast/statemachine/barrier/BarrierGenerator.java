// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.barrier;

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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates barriers and their commands. */
public final class BarrierGenerator implements KindGenerator {
    private static final int TAGS = 3;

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
        return List.of(Tables.BARRIERS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        int parties = random.oneIn(30) ? random.between(-1, 0) : random.oneIn(5) ? 35 : random.between(1, 3);
        return BarrierDsl.parameters(parties, random.oneIn(8) ? Long.valueOf(random.between(0, 30)) : null);
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        return parameters.getBarrier().getParties() < 1 ? RefusalCode.INVALID_ARGUMENT : null;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new BarrierModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        return await(random, object, random.oneIn(2) ? null : Long.valueOf(random.between(20, 100)));
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        ObjectId barrier = new ObjectId(object);
        return random.oneIn(2) ? List.of(BarrierDsl.reset(barrier)) : List.of(BarrierDsl.abort(barrier));
    }

    private static Command.Builder await(SeededRandom random, long object, @Nullable Long timeout) {
        return BarrierDsl.await(new ObjectId(object), random.between(1, TAGS), random.oneIn(3), timeout);
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId barrier = new ObjectId(object);
        BarrierModel model = world.object(object) instanceof BarrierModel found ? found : null;
        if (model != null && model.isBroken() && !random.oneIn(3)) {
            return BarrierDsl.reset(barrier);
        }
        return switch (random.below(24)) {
            case 0 -> BarrierDsl.reset(barrier);
            case 1 -> BarrierDsl.abort(barrier);
            case 2 -> await(random, object, 0L);
            case 3, 4 -> {
                long round = model == null || random.oneIn(4) ? random.below(4) : model.round();
                yield BarrierDsl.done(barrier, round, random.oneIn(2));
            }
            case 5, 6, 7 -> await(random, object, Long.valueOf(random.between(5, 80)));
            default -> await(random, object, null);
        };
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
