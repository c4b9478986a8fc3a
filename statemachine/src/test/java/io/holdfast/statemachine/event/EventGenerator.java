// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.event;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.List;

/** Generates events and their commands. */
public final class EventGenerator implements KindGenerator {
    @Override
    public int crowdWeight() {
        return 1;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(Tables.EVENTS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return EventDsl.PARAMETERS;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new EventModel(id, parameters);
    }

    @Override
    public Command.Builder taking(SeededRandom random, long object) {
        ObjectId event = new ObjectId(object);
        return random.oneIn(2) ? EventDsl.await(event) : EventDsl.await(event, random.between(20, 100));
    }

    @Override
    public List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        List<Command.Builder> crowd = new ArrayList<>(KindGenerator.super.crowd(random, object, most, world));
        crowd.add(0, EventDsl.clear(new ObjectId(object)));
        return crowd;
    }

    @Override
    public List<Command.Builder> stir(SeededRandom random, long object, WorldModel world) {
        ObjectId event = new ObjectId(object);
        return random.oneIn(2) ? List.of(EventDsl.set(event)) : List.of(EventDsl.set(event), EventDsl.clear(event));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId event = new ObjectId(object);
        return switch (random.below(10)) {
            case 0, 1 -> EventDsl.set(event);
            case 2, 3, 4 -> EventDsl.clear(event);
            case 5 -> EventDsl.await(event, 0);
            case 6 -> EventDsl.await(event);
            default -> EventDsl.await(event, random.between(1, 40));
        };
    }

    @Override
    public void appendRare(RareOperations rare) {
        long event = rare.open("rare/event", "event {}");
        rare.done("event { object: " + event + " wait { timeout_nanos: 0 owner_tag: 1 } }");
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasEvent();
    }

    @Override
    public List<String> reads() {
        return List.of("event.isSet");
    }

    @Override
    public Object watchedAtCreation() {
        return false;
    }
}
