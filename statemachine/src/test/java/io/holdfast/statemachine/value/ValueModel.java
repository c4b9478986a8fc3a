// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueCommand;
import io.holdfast.protocol.v1.ValueCompareAndSet;
import io.holdfast.protocol.v1.ValueGet;
import io.holdfast.protocol.v1.ValueQuery;
import io.holdfast.protocol.v1.ValueReply;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.CommonReplies;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import org.jspecify.annotations.Nullable;

/** Model of a value. */
final class ValueModel extends ObjectModel {
    private final CellModel cell;
    private Value held;

    ValueModel(long id, Parameters parameters) {
        super(id, Kind.KIND_VALUE, parameters);
        cell = new CellModel(parameters.getValue().getTypecode());
        held = cell.stored(parameters.getValue().getInitial());
    }

    @Override
    public Object watched() {
        return held;
    }

    @Override
    public void apply(WorldModel world, Command command) {
        ValueCommand operation = command.getValue();
        switch (operation.getOperationCase()) {
            case SET -> set(world, operation.getSet().getValue(), CommonReplies.acknowledged());
            case GET_AND_SET -> set(world, operation.getGetAndSet().getValue(), reply(held));
            case COMPARE_AND_SET -> compareAndSet(world, operation.getCompareAndSet());
            case GET_AND_ADD -> add(world, operation.getGetAndAdd().getDelta(), true);
            case ADD_AND_GET -> add(world, operation.getAddAndGet().getDelta(), false);
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void set(WorldModel world, Value value, Reply.Builder reply) {
        if (!isRefused(world, cell.refusal(value))) {
            held = cell.stored(value);
            world.done(reply);
        }
    }

    private void compareAndSet(WorldModel world, ValueCompareAndSet command) {
        if (isRefused(world, cell.refusal(command.getExpected()))
                || isRefused(world, cell.refusal(command.getUpdate()))) {
            return;
        }
        boolean equal = cell.stored(command.getExpected()).equals(held);
        if (equal) {
            held = cell.stored(command.getUpdate());
        }
        world.decided(equal);
    }

    private void add(WorldModel world, Value delta, boolean tellBefore) {
        if (!isRefused(world, cell.refusalToAdd(held, delta))) {
            Value before = held;
            held = cell.sum(held, delta);
            world.done(reply(tellBefore ? before : held));
        }
    }

    private static boolean isRefused(WorldModel world, @Nullable RefusalCode refusal) {
        if (refusal != null) {
            world.refused(refusal);
        }
        return refusal != null;
    }

    private static Reply.Builder reply(Value value) {
        return Reply.newBuilder().setValue(ValueReply.newBuilder().setValue(value));
    }

    @Override
    public void check(View view, WorldModel world) {
        Value stored =
                view.require(ValueMachine.VALUES, ValueMachine.VALUES.key(id)).getValue();
        unless(stored.equals(held), Invariant.SEMANTICS, "value %s holds %s, not %s", id, stored, held);
    }

    @Override
    public void checkGone(View view) {
        unless(
                view.get(ValueMachine.VALUES, ValueMachine.VALUES.key(id)) == null,
                Invariant.NOTHING_LEFT,
                "value %s",
                id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return random.oneIn(2)
                ? Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id))
                : Query.newBuilder()
                        .setValue(ValueQuery.newBuilder().setObject(id).setGet(ValueGet.getDefaultInstance()));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        Value reported = query.hasInspect()
                ? answer.getInspection().getValue().getValue()
                : answer.getValue().getValue();
        unless(reported.equals(held), Invariant.SEMANTICS, "inspection of value %s: %s, expected %s", id, answer, held);
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        return Observation.of(held);
    }
}
