// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetPop;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.Map;

/** Generates sets and their commands. */
public final class SetGenerator implements KindGenerator {
    @Override
    public List<Table<?>> objectTables() {
        return List.of(DictTables.SETS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return SetDsl.PARAMETERS;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new SetModel(id, parameters);
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        SetCommand.Builder command = SetCommand.newBuilder().setObject(object);
        if (random.oneIn(4) && world.object(object) instanceof SetModel model) {
            command.setIfVersion(random.oneIn(3) ? 0 : model.version());
        }
        if (random.oneIn(5)) {
            return Command.newBuilder().setSet(command.setPop(SetPop.getDefaultInstance()));
        }
        SetUpdate.Builder update = SetUpdate.newBuilder().setClear(random.oneIn(10));
        for (int i = random.below(6); i > 0; i--) {
            Value element = DictGenerator.key(random, false);
            update = random.oneIn(3) ? update.addRemove(element) : update.addAdd(element);
        }
        return Command.newBuilder().setSet(command.setUpdate(update));
    }

    @Override
    public void appendRare(RareOperations rare) {
        String set = "set { object: " + rare.open("rare/set", "set {}");
        rare.done(set + " if_version: 0 update { add { integer: 1 } add { integer: 2 } add { integer: 3 } } }");
        rare.done(set + " update { remove { integer: 1 } } }");
        rare.done(set + " pop {} }");
        rare.done(set + " update { clear: true add { integer: 4 } } }");
        rare.done("transaction { then { query { " + set + " size {} } } } then { query { " + set
                + " contains { element { integer: 4 } } } } } }");
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasSet();
    }

    @Override
    public List<String> reads() {
        return List.of("set.has", "set.size", "set.version");
    }

    @Override
    public Object watchedAtCreation() {
        return Map.of();
    }
}
