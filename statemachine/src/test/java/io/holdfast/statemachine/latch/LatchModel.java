// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.latch;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LatchGetCount;
import io.holdfast.protocol.v1.LatchInspection;
import io.holdfast.protocol.v1.LatchQuery;
import io.holdfast.protocol.v1.LatchWait;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.rows.LatchRow;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.BroadcastModel;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;

/** Model of a latch. */
final class LatchModel extends BroadcastModel {
    private int count;

    LatchModel(long id, Parameters parameters) {
        super(id, Kind.KIND_LATCH, parameters);
        count = parameters.getLatch().getCount();
    }

    @Override
    public Object watched() {
        return count;
    }

    @Override
    public void apply(WorldModel world, Command command) {
        switch (command.getLatch().getOperationCase()) {
            case COUNT_DOWN -> {
                if (count > 0 && --count == 0) {
                    wakeAll(world);
                }
                world.acknowledged();
            }
            case TRY_SET_COUNT ->
                trySetCount(world, command.getLatch().getTrySetCount().getCount());
            case WAIT -> {
                LatchWait wait = command.getLatch().getWait();
                await(world, count == 0, wait.hasTimeoutNanos() ? (Long) wait.getTimeoutNanos() : null);
            }
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void trySetCount(WorldModel world, int wanted) {
        if (wanted <= 0) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else {
            world.decided(count == 0);
            count = count == 0 ? wanted : count;
        }
    }

    @Override
    public void check(View view, WorldModel world) {
        LatchRow row = view.require(LatchMachine.LATCHES, LatchMachine.LATCHES.key(id));
        unless(
                row.getCount() != 0 || row.getWaiters().getHead() == 0 || WaitQueueRows.isServed(view, this),
                Invariant.NO_LOST_WAKE_UP,
                "latch %s is at zero and has waiters: %s",
                id,
                row);
        unless(row.getCount() == count, Invariant.SEMANTICS, "latch %s: %s", id, row);
        WaitQueueRows.check(view, this, row.getWaiters(), world);
    }

    @Override
    public void checkGone(View view) {
        unless(
                view.get(LatchMachine.LATCHES, LatchMachine.LATCHES.key(id)) == null,
                Invariant.NOTHING_LEFT,
                "latch %s",
                id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return random.oneIn(2)
                ? Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id))
                : Query.newBuilder()
                        .setLatch(
                                LatchQuery.newBuilder().setObject(id).setGetCount(LatchGetCount.getDefaultInstance()));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        LatchInspection right = LatchInspection.newBuilder()
                .setCount(count)
                .setWaiters(WaitQueueRows.inspection(this, world))
                .build();
        boolean isRight = query.hasInspect()
                ? answer.getInspection().getLatch().equals(right)
                : answer.hasLatch() && answer.getLatch().getCount() == count;
        unless(isRight, Invariant.SEMANTICS, "latch %s is reported as %s, not %s", id, answer, right);
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        return Observation.of(count);
    }
}
