// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Waits and timers of the model of a world. */
final class WaitModel {
    final TreeSet<Alarm> alarms = new TreeSet<>(Comparator.comparingLong(Alarm::deadline)
            .thenComparingLong(Alarm::object)
            .thenComparingLong(Alarm::order));
    final PartTimers parts = new PartTimers(this);
    private final WorldModel world;
    private long parked;

    /** Timer: the timeout of a wait or, with order 0, the timer of an object. */
    record Alarm(
            long deadline,
            long object,
            long order,
            @Nullable ModelWait waiter,
            long ticket) {
        /** Creates an alarm that is not one of the {@link PartTimers}. Without a waiter, its ticket is its order. */
        Alarm(long deadline, long object, long order, @Nullable ModelWait waiter) {
            this(deadline, object, order, waiter, order);
        }

        static Alarm of(ModelWait wait) {
            return new Alarm(wait.deadline(), wait.object(), wait.order(), wait);
        }

        static Alarm of(long deadline, ObjectModel object) {
            return new Alarm(deadline, object.id, 0, null);
        }
    }

    WaitModel(WorldModel world) {
        this.world = world;
    }

    /** Adds a wait. A timeout of null means no timeout. */
    ModelWait park(long session, long sequence, long tag, ObjectModel object, long permits, @Nullable Long timeout) {
        long deadline = timeout == null ? 0 : end(timeout);
        ModelWait wait = new ModelWait(
                session, sequence, tag, object.id, world.now(), deadline, ++parked, permits, world.guards);
        enter(wait, object);
        return wait;
    }

    long nextOrder() {
        return ++parked;
    }

    private long end(long timeout) {
        return world.now() > Long.MAX_VALUE - 1 - timeout ? Long.MAX_VALUE - 1 : world.now() + timeout;
    }

    private void enter(ModelWait wait, ObjectModel object) {
        object.queue.add(wait);
        world.sessions.get(wait.session()).waits.put(wait.sequence(), wait);
        if (wait.deadline() != 0) {
            alarms.add(Alarm.of(wait));
        }
    }

    /** Moves a wait to another object, without a timeout, and returns the new wait. */
    ModelWait move(ModelWait wait, ObjectModel to) {
        unpark(wait);
        ModelWait moved = new ModelWait(
                wait.session(),
                wait.sequence(),
                wait.tag(),
                to.id,
                wait.since(),
                0,
                wait.order(),
                wait.permits(),
                List.of());
        enter(moved, to);
        world.touchedObjects.add(to.id);
        return moved;
    }

    /** Removes the timeout of a wait, and returns the new one. */
    ModelWait waitOn(ModelWait wait) {
        ModelWait endless = new ModelWait(
                wait.session(),
                wait.sequence(),
                wait.tag(),
                wait.object(),
                wait.since(),
                0,
                wait.order(),
                wait.permits(),
                wait.guards());
        List<ModelWait> queue = world.awaited(wait).queue;
        queue.set(queue.indexOf(wait), endless);
        world.sessions.get(wait.session()).waits.put(wait.sequence(), endless);
        alarms.remove(Alarm.of(wait));
        return endless;
    }

    void unpark(ModelWait wait) {
        world.awaited(wait).queue.remove(wait);
        world.sessions.get(wait.session()).waits.remove(wait.sequence());
        alarms.remove(Alarm.of(wait));
        world.touchedSessions.add(wait.session());
        world.touchedObjects.add(wait.object());
    }

    /** Fires due timers in order, as many as the kernel has fired. */
    void fire() {
        ProgressSnapshot progress = world.serving.progress();
        for (boolean rung = false; isDue(); rung = true) {
            if (progress != null && progress.isArmed(alarms.first())) {
                unless(rung, Invariant.TIMERS, "no due timer fires: %s", alarms.first());
                return;
            }
            fire(alarms.pollFirst());
        }
    }

    /** Returns whether a timer is due. */
    boolean isDue() {
        return !alarms.isEmpty() && alarms.first().deadline() <= world.now();
    }

    private void fire(Alarm alarm) {
        world.touchedObjects.add(alarm.object());
        if (parts.fire(alarm, world)) {
            return;
        }
        ModelWait waiter = alarm.waiter();
        ObjectModel deleted = world.serving.deleted.get(alarm.object());
        if (waiter != null && deleted != null) {
            world.serving.tellDeleted(deleted, waiter);
        } else if (waiter != null) {
            world.objectOrKey(alarm.object()).timedOut(world, waiter);
        } else if (alarm.order() == ExpiryModel.ORDER) {
            world.lives.unbind(world.objects.get(alarm.object()).name());
        } else {
            world.objectOrKey(alarm.object()).onTimer(world);
        }
    }
}
