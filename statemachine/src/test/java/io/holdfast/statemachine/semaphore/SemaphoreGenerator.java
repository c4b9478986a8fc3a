// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.semaphore;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates semaphores and their commands. */
public final class SemaphoreGenerator implements KindGenerator {
    private static final long MOST = Integer.MAX_VALUE;
    private static final List<Long> ODD_PERMITS = List.of(0L, -1L, MOST, MOST + 1);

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
        return List.of(SemaphoreMachine.SEMAPHORES, Tables.SEMAPHORE_HOLDERS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        long permits = random.oneIn(30) ? random.pick(ODD_PERMITS) : random.below(5);
        return SemaphoreDsl.parameters(
                permits, random.oneIn(2), random.oneIn(4) ? Ownership.OWNERSHIP_NONE : Ownership.OWNERSHIP_SESSION);
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        long permits = parameters.getSemaphore().getPermits();
        return permits < 0 || permits > MOST ? RefusalCode.INVALID_ARGUMENT : null;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new SemaphoreModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        ObjectId semaphore = new ObjectId(object);
        return random.oneIn(2)
                ? SemaphoreDsl.acquire(semaphore, random.between(1, 3))
                : SemaphoreDsl.acquire(semaphore, random.between(1, 3), random.between(20, 100));
    }

    @Override
    public List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        if (random.oneIn(3)) {
            return KindGenerator.super.crowd(random, object, most, world);
        }
        ObjectId semaphore = new ObjectId(object);
        List<Command.Builder> crowd = new ArrayList<>(Collections.nCopies(most, SemaphoreDsl.acquire(semaphore, 1)));
        crowd.add(SemaphoreDsl.release(semaphore, most));
        return crowd;
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        return List.of(SemaphoreDsl.release(new ObjectId(object), random.between(20, 100)));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId semaphore = new ObjectId(object);
        long permits = random.oneIn(20) ? random.pick(ODD_PERMITS) : random.between(1, 3);
        return switch (random.below(12)) {
            case 0 -> SemaphoreDsl.acquire(semaphore, permits);
            case 1 -> SemaphoreDsl.acquire(semaphore, permits, 0);
            case 2, 3, 4, 5 -> SemaphoreDsl.acquire(semaphore, permits, random.between(1, 40));
            case 6 -> SemaphoreDsl.drain(semaphore);
            case 7 -> SemaphoreDsl.release(semaphore, permits);
            default -> SemaphoreDsl.release(semaphore, held(random, object, session, world));
        };
    }

    /** Returns the number of permits that the session holds, or a smaller one, but at least 1. */
    private static long held(SeededRandom random, long object, long session, WorldModel world) {
        long held = world.object(object) instanceof SemaphoreModel semaphore ? semaphore.heldBy(session) : 0;
        return Math.max(1, random.oneIn(3) ? held - 1 : held);
    }

    @Override
    public void appendRare(RareOperations rare) {
        long semaphore = rare.open("rare/semaphore", "semaphore { permits: 1 bounded: true }");
        rare.done("semaphore { object: " + semaphore + " acquire { permits: 1 owner_tag: 1 } }");
        rare.done("semaphore { object: " + semaphore + " release { permits: 1 } }");
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasSemaphore();
    }
}
