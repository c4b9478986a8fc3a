// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates elections and their commands. */
public final class ElectionGenerator implements KindGenerator {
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
        return ElectionDsl.withDelay(random.oneIn(30) ? -1 : random.oneIn(2) ? 15 : 0);
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        return parameters.getElection().getLockDelayNanos() < 0 ? RefusalCode.INVALID_ARGUMENT : null;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new ElectionModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        return ElectionDsl.campaign(object, value(random), random.oneIn(2) ? -1 : random.between(20, 100));
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        return List.of(LockDsl.force(new ObjectId(object)), ElectionDsl.campaign(object, value(random), 9));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        return switch (random.below(12)) {
            case 0, 1, 2 -> ElectionDsl.campaign(object, value(random), -1);
            case 3, 4, 5 -> ElectionDsl.campaign(object, value(random), random.oneIn(4) ? 0 : random.between(1, 40));
            case 6, 7 -> ElectionDsl.proclaim(object, world.anyToken(random, object), value(random));
            case 8 -> ElectionDsl.resign(object, world.anyToken(random, object));
            case 9, 10 -> ElectionDsl.awaitEnd(object, world.anyToken(random, object));
            default -> LockDsl.force(new ObjectId(object));
        };
    }

    /** Returns a small value in most cases; otherwise one that has usage, or is refused. */
    static Value value(SeededRandom random) {
        Value.Builder value = Value.newBuilder();
        switch (random.below(30)) {
            case 0 -> value.getReferenceBuilder().setObject(1);
            case 1 -> value.setText("v".repeat(4_093 + random.below(2)));
            case 2, 3 -> value.setText("v".repeat(300));
            case 4 -> {}
            default -> value.setInteger(random.below(100));
        }
        return value.build();
    }

    @Override
    public void appendRare(RareOperations rare) {
        String election = "election { object: " + rare.open("rare/election", "election { lock_delay_nanos: 1 }");
        String campaign = election + " campaign { value { text: 'a' } timeout_nanos: 1 } }";
        String token = "token: " + rare.done(campaign).getLock().getAcquired().getToken();
        rare.done(election + " proclaim { " + token + " value { text: 'b' } } }");
        rare.parks(election + " await_end { " + token + " } }");
        rare.parks(election + " campaign { value { text: 'c' } } }");
        rare.done(election + " resign { " + token + " } }");
        rare.done(election + " await_end { " + token + " } }");
    }

    @Override
    public Object watchedAtCreation() {
        return List.of();
    }
}
