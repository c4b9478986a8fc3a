// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.event;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.EventInspection;
import io.holdfast.protocol.v1.EventIsSet;
import io.holdfast.protocol.v1.EventQuery;
import io.holdfast.protocol.v1.EventWait;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.rows.EventRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.BroadcastModel;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;

/** Model of an event. */
final class EventModel extends BroadcastModel {
    private boolean set;

    EventModel(long id, Parameters parameters) {
        super(id, Kind.KIND_EVENT, parameters);
    }

    @Override
    public Object watched() {
        return set;
    }

    @Override
    public void apply(WorldModel world, Command command) {
        switch (command.getEvent().getOperationCase()) {
            case SET -> {
                set = true;
                wakeAll(world);
                world.acknowledged();
            }
            case CLEAR -> {
                set = false;
                world.acknowledged();
            }
            case WAIT -> {
                EventWait wait = command.getEvent().getWait();
                await(world, set, wait.hasTimeoutNanos() ? (Long) wait.getTimeoutNanos() : null);
            }
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    @Override
    public void check(View view, WorldModel world) {
        EventRow row = view.require(Tables.EVENTS, Tables.EVENTS.key(id));
        unless(
                !row.getSet() || row.getWaiters().getHead() == 0 || WaitQueueRows.isServed(view, this),
                Invariant.NO_LOST_WAKE_UP,
                "event %s is set, and waited for: %s",
                id,
                row);
        unless(row.getSet() == set, Invariant.SEMANTICS, "event %s: %s", id, row);
        WaitQueueRows.check(view, this, row.getWaiters(), world);
    }

    @Override
    public void checkGone(View view) {
        unless(view.get(Tables.EVENTS, Tables.EVENTS.key(id)) == null, Invariant.NOTHING_LEFT, "event %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return random.oneIn(2)
                ? Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id))
                : Query.newBuilder()
                        .setEvent(EventQuery.newBuilder().setObject(id).setIsSet(EventIsSet.getDefaultInstance()));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        EventInspection right = EventInspection.newBuilder()
                .setSet(set)
                .setWaiters(WaitQueueRows.inspection(this, world))
                .build();
        unless(
                query.hasInspect()
                        ? answer.getInspection().getEvent().equals(right)
                        : answer.getEvent().getSet() == set,
                Invariant.SEMANTICS,
                "event %s is reported as %s, not %s",
                id,
                answer,
                right);
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        return Observation.of(set);
    }
}
