// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves waiters over several entries, as far as the kernel did. An entry may stop before any waiter. Then the object
 * must have a row in SERVED, and the later outcomes must be the same as without the stop.
 */
final class ServingModel {
    private final WorldModel world;
    /** Deleted objects whose waiters are not all refused. */
    final TreeMap<Long, ObjectModel> deleted = new TreeMap<>();

    private final TreeSet<Long> afterSteps = new TreeSet<>();

    /** Progress at the end of this part of the entry; null if the entry has work for everything. */
    private @Nullable ProgressSnapshot progress;

    ServingModel(WorldModel world) {
        this.world = world;
    }

    /** Begins a part of the entry, which ends with that progress. */
    void enter(@Nullable ProgressSnapshot end) {
        progress = end;
    }

    @Nullable
    ProgressSnapshot progress() {
        return progress;
    }

    /** Returns whether the next waiter was served, with a correct outcome unless its session is ending. */
    boolean isServed(ModelWait wait, Predicate<Outcome> right) {
        if (!mayServe(wait.object())) {
            return false;
        }
        if (progress == null) {
            return true;
        }
        if (progress.waits(wait)) {
            return false;
        }
        if (world.isSessionEnding(wait.session())) {
            return true;
        }
        if (!world.reported.isNext(wait, right)) {
            catchUp(wait.object());
        }
        return world.reported.isNext(wait, right);
    }

    /** Returns false during a step of a transaction, and notes the object then. */
    boolean mayServe(long object) {
        if (world.reported.step != null) {
            afterSteps.add(object);
        }
        return world.reported.step == null;
    }

    /** Serves the waiters that the steps of a transaction have left. */
    void afterSteps() {
        for (Long id = afterSteps.pollFirst(); id != null; id = afterSteps.pollFirst()) {
            ObjectModel object = deleted.getOrDefault(id, world.objectOrKey(id));
            if (object != null) {
                resume(object);
            }
        }
    }

    /** Returns whether the next waiter moved to the queue of another object. */
    boolean hasMoved(ModelWait wait) {
        return progress == null || !progress.waits(wait);
    }

    /** Serves remaining objects, as long as the outcome of one of their waiters is reported next. */
    void catchUp(long except) {
        while (progress != null && world.reported.step == null) {
            Completion next = world.reported.peek();
            ModelSession session =
                    next == null ? null : world.sessions.get(next.session().value());
            ModelWait wait = session == null ? null : session.waits.get(next.sequence());
            if (wait == null || wait.object() == except) {
                return;
            }
            ObjectModel object = world.awaited(wait);
            if (!object.isUnserved(world) && !deleted.containsKey(object.id)) {
                return;
            }
            int before = world.reported.position();
            resume(object);
            if (world.reported.position() == before) {
                return;
            }
        }
    }

    private void resume(ObjectModel object) {
        world.touched(object.id);
        if (deleted.containsKey(object.id)) {
            tellDeleted(object);
        } else {
            object.serve(world);
        }
    }

    /**
     * Serves the waiters that the kernel has served in this part of the entry, in addition to its main task. An entry
     * with work for everything has none.
     */
    void notePieces() {
        if (progress != null) {
            resume();
        }
    }

    /** Serves the remaining objects in the order of their ids, as far as the kernel did in this part of the entry. */
    void resume() {
        if (deleted.isEmpty() && areServed(world.objects()) && areServed(world.keys.all())) {
            return;
        }
        TreeSet<Long> ids = new TreeSet<>(world.objects.keySet());
        ids.addAll(deleted.keySet());
        world.keys.all().forEach(key -> ids.add(key.id));
        for (long id : ids) {
            ObjectModel object = deleted.getOrDefault(id, world.objectOrKey(id));
            if (object != null && (deleted.containsKey(id) || object.isUnserved(world))) {
                resume(object);
            }
        }
    }

    private boolean areServed(Collection<ObjectModel> objects) {
        for (ObjectModel object : objects) {
            if (object.isUnserved(world)) {
                return false;
            }
        }
        return true;
    }

    /** Refuses the waiters of a deleted object, in the order of their tickets. */
    void tellDeleted(ObjectModel object) {
        deleted.put(object.id, object);
        if (progress == null && world.keys.isRefusedLater(object.id)) {
            return;
        }
        List<ModelWait> waits = object.queue.stream()
                .sorted(Comparator.comparingLong(ModelWait::order))
                .toList();
        for (ModelWait wait : waits) {
            if (!isServed(wait, outcome -> outcome.getRefused().getCode() == RefusalCode.OBJECT_DELETED)) {
                return;
            }
            if (object.queue.contains(wait)) { // otherwise the released references of another waiter have removed it
                tellDeleted(object, wait);
            }
        }
        if (object.queue.isEmpty()) {
            deleted.remove(object.id);
        }
    }

    /** Refuses a waiter of a deleted object. */
    void tellDeleted(ObjectModel object, ModelWait wait) {
        world.unpark(wait);
        world.refused(wait, RefusalCode.OBJECT_DELETED);
        object.waitRemoved(world, wait);
    }

    /** Checks at the end of an entry that all objects with remaining waiters have rows in SERVED. */
    void check(View after, boolean hasWorkForAll) {
        for (ObjectModel object : world.objects.values()) {
            if (object.isUnserved(world)) {
                checkMarked(after, object, hasWorkForAll);
            }
        }
        for (ObjectModel object : deleted.values()) {
            if (!world.keys.isUnswept(object.id)) {
                checkMarked(after, object, hasWorkForAll && world.keys.get(object.id) == null);
            }
        }
    }

    private static void checkMarked(View after, ObjectModel object, boolean hasWorkForAll) {
        unless(
                !hasWorkForAll && after.get(Tables.SERVED, Tables.SERVED.key(object.id)) != null,
                Invariant.NO_LOST_WAKE_UP,
                "the %s %s has no row in SERVED, but these commands wait: %s",
                object.kind,
                object.id,
                object.queue);
    }
}
