// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Locks of keys in the model of a world. They have waiters, holdings and timers, but are no objects. Those of a deleted
 * table keep all three until a sweep reaches them, and a later entry then refuses the waiters.
 */
public final class KeyModels {
    private final WorldModel world;
    private final TreeMap<Long, ObjectModel> locks = new TreeMap<>();
    /** Locks of deleted tables that the sweep has not reached. */
    private final TreeSet<Long> unswept = new TreeSet<>();
    /** Locks whose waiters this entry serves before its items. */
    private final TreeSet<Long> served = new TreeSet<>();

    KeyModels(WorldModel world) {
        this.world = world;
    }

    /** Returns the revision of the next outcome, which is the id of a key that this outcome grants first. */
    public long nextId() {
        if (world.reported.step != null) {
            return world.reported.step.revision();
        }
        world.serving.catchUp(0);
        var next = world.reported.peek();
        return next == null ? 0 : next.outcome().getDone().getRevision();
    }

    public void add(ObjectModel lock) {
        locks.put(lock.id, lock);
    }

    public void remove(ObjectModel lock) {
        locks.remove(lock.id);
    }

    /** Notes that the table of the lock was deleted. */
    public void deleted(ObjectModel lock) {
        world.released(lock.id);
        unswept.add(lock.id);
        if (!lock.queue.isEmpty()) {
            world.serving.deleted.put(lock.id, lock);
        }
    }

    @Nullable
    ObjectModel get(long id) {
        return locks.get(id);
    }

    public Collection<ObjectModel> all() {
        return locks.values();
    }

    /**
     * Returns whether the lock is that of a key whose waiters are not refused now, even by an entry with work for all.
     */
    boolean isRefusedLater(long id) {
        return locks.containsKey(id) && !served.contains(id);
    }

    boolean isUnswept(long id) {
        return unswept.contains(id);
    }

    void itemsBegin() {
        served.clear();
    }

    /** Follows the sweeps at the end of an entry. */
    void entryEnds(View after) {
        for (ObjectModel lock : List.copyOf(locks.values())) {
            if (after.get(Tables.LOCKS, Tables.LOCKS.key(lock.id)) == null && unswept.remove(lock.id)) {
                lock.destroy(world);
            }
            if (WaitQueueRows.isServed(after, lock)) {
                served.add(lock.id);
            }
            if (lock.isDeleted() && !unswept.contains(lock.id) && lock.queue.isEmpty()) {
                locks.remove(lock.id);
                world.serving.deleted.remove(lock.id);
            }
        }
        Violation.unless(
                unswept.isEmpty()
                        || !after.scan(Tables.SWEEPS, Tables.SWEEPS.key(), 1).isEmpty(),
                Invariant.NOTHING_LEFT,
                "no sweep removes the keys %s of deleted tables",
                unswept);
    }
}
