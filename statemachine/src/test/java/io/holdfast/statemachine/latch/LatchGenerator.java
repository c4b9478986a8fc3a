// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.latch;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates latches and their commands. */
public final class LatchGenerator implements KindGenerator {
    @Override
    public int crowdWeight() {
        return 1;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(LatchMachine.LATCHES);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return LatchDsl.withCount(random.oneIn(30) ? -1 : random.below(3));
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        return parameters.getLatch().getCount() < 0 ? RefusalCode.INVALID_ARGUMENT : null;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new LatchModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        return random.oneIn(2) ? LatchDsl.await(object) : LatchDsl.await(object, random.between(20, 100));
    }

    @Override
    public List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        List<Command.Builder> crowd = new ArrayList<>(KindGenerator.super.crowd(random, object, most, world));
        crowd.add(0, LatchDsl.trySetCount(object, 2));
        return crowd;
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        Command.Builder down = LatchDsl.countDown(object);
        return random.oneIn(2) ? List.of(down, down) : List.of(down, down, LatchDsl.trySetCount(object, 1));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        return switch (random.below(10)) {
            case 0, 1, 2 -> LatchDsl.countDown(object);
            case 3, 4, 5 -> LatchDsl.trySetCount(object, random.below(3));
            case 6 -> LatchDsl.await(object, 0);
            case 7 -> LatchDsl.await(object);
            default -> LatchDsl.await(object, random.between(1, 40));
        };
    }

    @Override
    public void appendRare(RareOperations rare) {
        long latch = rare.open("rare/latch", "latch { count: 1 }");
        rare.done("latch { object: " + latch + " wait { timeout_nanos: 0 owner_tag: 1 } }");
        rare.done("transaction { then { query { latch { object: " + latch + " get_count {} } } } }");
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasLatch();
    }

    @Override
    public List<String> reads() {
        return List.of("latch.count");
    }

    @Override
    public Object watchedAtCreation() {
        return "reported by the next event";
    }
}
