// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds deadlocks in the model of a world by brute force. */
final class DeadlockModel {
    private DeadlockModel() {}

    /** Returns whether a wait of the owner for that lock would be a deadlock. */
    static boolean wouldClose(WorldModel world, LockModel lock, LockOwner party) {
        Set<LockOwner> reached = new LinkedHashSet<>(lock.blockers(null).keySet());
        boolean grew = true;
        while (grew) {
            grew = false;
            for (LockModel other : locks(world).toList()) {
                for (ModelWait wait : other.certainWaits()) {
                    grew |= reached.contains(new LockOwner(wait.session(), wait.tag()))
                            && reached.addAll(other.blockers(wait).keySet());
                }
            }
        }
        return reached.contains(party);
    }

    static Stream<LockModel> locks(WorldModel world) {
        return Stream.concat(world.objects().stream(), world.keys.all().stream())
                .filter(lock -> lock instanceof LockModel && !lock.isDeleted())
                .map(LockModel.class::cast);
    }

    /** Returns whether the links are a cycle that begins with the wait of the owner for that lock. */
    static boolean isOne(WorldModel world, LockModel lock, LockOwner party, List<DeadlockLink> links) {
        LockOwner waiter = party;
        for (DeadlockLink link : links) {
            boolean isFirst = link.equals(links.get(0));
            if (!LockOwner.of(link.getWaiter()).equals(waiter)
                    || (isFirst ? !lock.isNamedBy(link) || link.getWaitedNanos() != 0 : !waits(world, link))
                    || !isHeld(world, link)) {
                return false;
            }
            waiter = LockOwner.of(link.getHolder());
        }
        return !links.isEmpty() && waiter.equals(party);
    }

    private static boolean waits(WorldModel world, DeadlockLink link) {
        return locks(world)
                .filter(lock -> lock.isNamedBy(link))
                .flatMap(lock -> lock.certainWaits().stream())
                .anyMatch(wait -> isBy(wait, link) && world.now() - wait.since() == link.getWaitedNanos());
    }

    private static boolean isBy(ModelWait wait, DeadlockLink link) {
        return WaitQueueRows.owner(wait.session(), wait.tag()).equals(link.getWaiter());
    }

    private static boolean isHeld(WorldModel world, DeadlockLink link) {
        LockOwner holder = LockOwner.of(link.getHolder());
        return locks(world)
                .anyMatch(lock -> lock.isNamedBy(link)
                        && WaitQueueRows.owner(holder.session(), holder.tag()).equals(link.getHolder())
                        && Long.valueOf(world.now() - link.getHeldNanos())
                                .equals(lock.certainGrants().get(holder)));
    }
}
