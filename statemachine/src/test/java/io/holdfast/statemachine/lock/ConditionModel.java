// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionCommand;
import io.holdfast.protocol.v1.ConditionInspection;
import io.holdfast.protocol.v1.ConditionNotified;
import io.holdfast.protocol.v1.ConditionNotify;
import io.holdfast.protocol.v1.ConditionReply;
import io.holdfast.protocol.v1.ConditionWait;
import io.holdfast.protocol.v1.ConditionWoken.How;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.rows.ConditionRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Model of a condition. */
final class ConditionModel extends ObjectModel {
    private final long lock;
    /** Holds of the lock that each waiter had. */
    private final Map<ModelWait, Integer> givenUp = new LinkedHashMap<>();
    /** Waits that are notified and are not in the queue of the lock yet. */
    private final Set<ModelWait> notified = new LinkedHashSet<>();

    ConditionModel(long id, Parameters parameters) {
        super(id, Kind.KIND_CONDITION, parameters);
        lock = parameters.getCondition().getLock();
    }

    private LockModel lock(WorldModel world) {
        return (LockModel) world.object(lock);
    }

    /** Returns the id of the lock. */
    long lock() {
        return lock;
    }

    @Override
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        if (!lock(world).isHeldBy(session)) {
            return null;
        }
        ObjectId condition = new ObjectId(id);
        return queue.size() < 3 && !random.oneIn(3)
                ? ConditionDsl.await(condition, lock(world).tag(), 0)
                : ConditionDsl.wake(condition, lock(world).tag(), 0, 1);
    }

    @Override
    public void created(WorldModel world) {
        world.retain(lock);
    }

    @Override
    public void apply(WorldModel world, Command command) {
        LockOwner party = new LockOwner(world.session(), command.getCondition().getOwnerTag());
        if (command.getCondition().hasWait()
                && lock(world).isReader(party)
                && lock(world)
                                .notHeld(
                                        world,
                                        party.tag(),
                                        command.getCondition().getToken())
                        == null) {
            world.refused(RefusalCode.DEADLOCK);
            return;
        }
        ConditionCommand operation = command.getCondition();
        RefusalCode refusal = lock(world).notHeld(world, operation.getOwnerTag(), operation.getToken());
        if (refusal != null) {
            world.refused(refusal);
            return;
        }
        switch (operation.getOperationCase()) {
            case WAIT -> await(world, operation.getOwnerTag(), operation.getWait());
            case NOTIFY -> wake(world, operation.getNotify());
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void await(WorldModel world, long tag, ConditionWait await) {
        LockModel own = lock(world);
        ModelWait wait;
        if (await.hasTimeoutNanos() && await.getTimeoutNanos() == 0) {
            wait = world.park(own, tag, null);
            own.comesBack(wait, new LockModel.Comeback(id, own.holds(), How.TIMED_OUT));
        } else {
            Long timeout = await.hasTimeoutNanos() ? (Long) await.getTimeoutNanos() : null;
            wait = world.park(this, tag, timeout);
            givenUp.put(wait, own.holds());
        }
        own.pauseLease(world, wait);
        own.free(world);
        own.passOn(world);
    }

    private void wake(WorldModel world, ConditionNotify notify) {
        int waiting = queue.size() - notified.size();
        long count = notify.getAll() ? waiting : Math.min(waiting, notify.getCount());
        if (count == waiting) {
            notified.addAll(queue);
            serve(world);
        } else {
            for (long i = 0; i < count; i++) {
                wakeNext(world);
            }
        }
        world.done(Reply.newBuilder()
                .setCondition(ConditionReply.newBuilder()
                        .setNotified(ConditionNotified.newBuilder().setCount(count))));
    }

    /** Notifies the first waiter that is not notified, if there is one. */
    void wakeNext(WorldModel world) {
        if (queueNext(world)) {
            lock(world).passOn(world);
        }
    }

    /** Does the same, but does not grant the lock. Returns whether the waiter moved to the queue of the lock. */
    boolean queueNext(WorldModel world) {
        if (!notified.isEmpty()) {
            queue.stream().filter(wait -> !notified.contains(wait)).findFirst().ifPresent(notified::add);
            return false;
        }
        if (queue.isEmpty()) {
            return false;
        }
        moves(world, queue.get(0), How.NOTIFIED);
        return true;
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !notified.isEmpty();
    }

    @Override
    public void serve(WorldModel world) {
        while (!notified.isEmpty() && world.hasMoved(queue.get(0))) {
            goesOn(world, queue.get(0), How.NOTIFIED);
        }
    }

    /** Moves a waiter to the queue of the lock. */
    private void goesOn(WorldModel world, ModelWait wait, How otherwise) {
        moves(world, wait, notified.contains(wait) ? How.NOTIFIED : otherwise);
        lock(world).passOn(world);
    }

    private void moves(WorldModel world, ModelWait wait, How how) {
        notified.remove(wait);
        LockModel own = lock(world);
        int holds = givenUp.remove(wait);
        own.comesBack(world.move(wait, own), new LockModel.Comeback(id, holds, how));
    }

    @Override
    public void timedOut(WorldModel world, ModelWait wait) {
        goesOn(world, wait, How.TIMED_OUT);
    }

    @Override
    public boolean cancelled(WorldModel world, ModelWait wait) {
        boolean isNotified = notified.contains(wait);
        goesOn(world, wait, How.CANCELLED);
        return !isNotified;
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        givenUp.remove(wait);
        if (notified.remove(wait)) {
            wakeNext(world);
        }
    }

    @Override
    public List<Long> references() {
        return List.of(lock);
    }

    @Override
    public void destroy(WorldModel world) {
        world.release(lock);
    }

    @Override
    public void check(View view, WorldModel world) {
        ConditionRow row = view.require(Tables.CONDITIONS, Tables.CONDITIONS.key(id));
        unless(
                row.getLock() == lock && row.getNotified() == notified.size(),
                Invariant.SEMANTICS,
                "condition %s, of which %s are notified: %s",
                id,
                notified,
                row);
        WaitQueueRows.check(view, this, row.getWaiters(), world);
    }

    @Override
    public void checkGone(View view) {
        unless(
                view.get(Tables.CONDITIONS, Tables.CONDITIONS.key(id)) == null,
                Invariant.NOTHING_LEFT,
                "condition %s",
                id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        ConditionInspection right = ConditionInspection.newBuilder()
                .setLock(lock)
                .setWaiters(WaitQueueRows.inspection(this, world))
                .build();
        unless(
                answer.getInspection().getCondition().equals(right),
                Invariant.SEMANTICS,
                "inspection of condition %s: %s, expected %s",
                id,
                answer,
                right);
    }
}
