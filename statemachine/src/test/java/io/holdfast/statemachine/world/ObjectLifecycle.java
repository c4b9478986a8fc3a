// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates and deletes the objects of a model: an object exists while it has a name or references. */
final class ObjectLifecycle {
    private final WorldModel world;
    /** References of removed contents that are not released yet, by object. */
    private final TreeMap<Long, Integer> swept = new TreeMap<>();
    /** Deleted objects, in the order of their deletion. */
    final List<Long> dead = new ArrayList<>();
    /** Objects that were deleted since the last complete sweep. */
    final TreeMap<Long, ObjectModel> deadOfNow = new TreeMap<>();

    ObjectLifecycle(WorldModel world) {
        this.world = world;
    }

    void open(OpenObject open) {
        String name = open.getName();
        if (name.isEmpty() || name.startsWith("~")) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        Kind kind = KindGenerators.kind(open.getParameters());
        KindGenerator generator = KindGenerators.of(kind);
        if (open.hasTtlNanos() && !ExpiryModel.isValid(kind, open.getTtlNanos())) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        ObjectModel bound = world.names.get(name);
        if (bound != null) {
            reopen(bound, kind, generator, open);
            return;
        }
        ObjectModel object = make(generator, open.getParameters());
        if (object != null) {
            object.name = name;
            world.names.put(name, object);
            world.expiry.set(object, open.getTtlNanos());
        }
    }

    void create(CreateObject create) {
        ObjectModel object =
                make(KindGenerators.of(KindGenerators.kind(create.getParameters())), create.getParameters());
        if (object != null) {
            object.references = 1;
            world.sessions.get(world.session()).handles.add(object.id);
        }
    }

    private @Nullable ObjectModel make(KindGenerator generator, Parameters parameters) {
        RefusalCode refusal = generator.refusal(parameters, world);
        if (refusal != null) {
            world.refused(refusal);
            return null;
        }
        ObjectModel object = generator.create(world.created(), parameters);
        world.objects.put(object.id, object);
        world.touchedObjects.add(object.id);
        object.created(world);
        return object;
    }

    void drop(long object) {
        boolean had = world.sessions.get(world.session()).handles.remove(object);
        if (had) {
            release(object);
        }
        world.decided(had);
    }

    private void reopen(ObjectModel bound, Kind kind, KindGenerator generator, OpenObject open) {
        if (bound.kind == kind
                && (bound.opensWithOther(open.getParameters())
                        || generator
                                .persistentParameters(open.getParameters())
                                .equals(generator.persistentParameters(bound.parameters)))) {
            world.done(CommonReplies.opened(bound.id, false));
        } else {
            world.refused(RefusalCode.OBJECT_MISMATCH);
        }
    }

    void delete(String name) {
        world.decided(unbind(name));
    }

    /** Removes a name, and returns whether it existed. */
    boolean unbind(String name) {
        ObjectModel bound = world.names.remove(name);
        if (bound != null) {
            bound.name = null;
            world.expiry.set(bound, 0);
            bound.nameDeleted(world);
            settle(bound);
        }
        return bound != null;
    }

    void retain(long object) {
        world.objects.get(object).references++;
        world.garbage.retained(object);
        world.touchedObjects.add(object);
    }

    /** Hands a reference over to the session that has taken it. If it was the last one, the session gets a handle. */
    void handOver(long object, long taker) {
        ObjectModel taken = world.objects.get(object);
        if (taken.name == null && taken.references == 1 && world.canBeReferredTo(object)) {
            world.sessions.get(taker).handles.add(object);
            world.garbage.retained(object);
            world.touchedSessions.add(taker);
            world.touchedObjects.add(object);
        } else {
            release(object);
        }
    }

    void release(long object) {
        ObjectModel referred = world.objects.get(object);
        referred.references--;
        settle(referred);
    }

    private void settle(ObjectModel object) {
        world.touchedObjects.add(object.id);
        if (object.name != null || object.references > 0) {
            return;
        }
        object.destroy(world);
        world.objects.remove(object.id);
        dead.add(object.id);
        deadOfNow.put(object.id, object);
        if (!object.queue.isEmpty()) {
            world.serving.tellDeleted(object);
        }
    }

    /** Leaves references to a sweep. */
    void sweepLater(List<Long> references) {
        references.forEach(reference -> swept.merge(reference, 1, Integer::sum));
    }

    /**
     * Releases the references that the kernel has released: first those of deleted objects, then those of objects with
     * fewer references.
     */
    void sweep(View after) {
        for (Long dead = nextDead(after); dead != null; dead = nextDead(after)) {
            releaseFirst(world.objects.get(dead), nextTold());
            while (swept.containsKey(dead)) {
                releaseSwept(dead);
            }
        }
        for (long object : List.copyOf(swept.keySet())) {
            ObjectRow row = after.get(Tables.OBJECTS, Tables.OBJECTS.key(object));
            while (row != null
                    && swept.containsKey(object)
                    && world.objects.get(object).references > row.getReferences()) {
                releaseSwept(object);
            }
        }
        unless(
                swept.isEmpty()
                        || !after.scan(Tables.SWEEPS, Tables.SWEEPS.key(), 1).isEmpty(),
                Invariant.NOTHING_LEFT,
                "removed contents refer to these objects, but no sweep is left: %s",
                swept);
    }

    /**
     * Releases the references to an object whose waiter is reported next, and which is deleted with {@code dead}. If
     * the kernel had released them later, it would have reported the waiters of {@code dead} first.
     */
    private void releaseFirst(ObjectModel dead, @Nullable ModelWait next) {
        if (next != null && next.object() != dead.id && dead.references().contains(next.object())) {
            while (swept.containsKey(next.object())) {
                releaseSwept(next.object());
            }
        }
    }

    private void releaseSwept(long object) {
        swept.merge(object, -1, (count, less) -> count + less == 0 ? null : count + less);
        release(object);
    }

    /**
     * Returns an object that is deleted with its last references. An object whose waiter is reported next, or that
     * refers to one, is the first.
     */
    private @Nullable Long nextDead(View after) {
        List<Long> dead = swept.keySet().stream()
                .filter(object -> after.get(Tables.OBJECTS, Tables.OBJECTS.key(object)) == null)
                .filter(object -> {
                    ObjectModel model = world.objects.get(object);
                    return model.name == null && model.references == swept.get(object);
                })
                .toList();
        ModelWait next = nextTold();
        return dead.stream()
                .min(Comparator.comparingInt(object -> rank(world.objects.get(object), next)))
                .orElse(null);
    }

    /** Returns the wait whose outcome is reported next; null if it does not belong to a wait. */
    private @Nullable ModelWait nextTold() {
        Completion next = world.reported.peek();
        ModelSession session =
                next == null ? null : world.sessions.get(next.session().value());
        return session == null ? null : session.waits.get(next.sequence());
    }

    private static int rank(ObjectModel dead, @Nullable ModelWait next) {
        if (next != null && next.object() == dead.id) {
            return 0;
        }
        if (next != null && dead.references().contains(next.object())) {
            return 1;
        }
        return dead.queue.isEmpty() ? 2 : 3;
    }
}
