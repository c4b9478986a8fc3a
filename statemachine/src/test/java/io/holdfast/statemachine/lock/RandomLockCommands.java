// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;

/** Random commands to a Lock or an RLock. */
final class RandomLockCommands {
    private static final int TAGS = 3;

    private RandomLockCommands() {}

    /** Returns one of the few tags that owners of a session have. */
    static long tag(SeededRandom random) {
        return random.between(1, TAGS);
    }

    static Command.Builder taking(SeededRandom random, long object) {
        ObjectId lock = new ObjectId(object);
        return random.oneIn(2)
                ? LockDsl.acquireAs(tag(random), lock)
                : LockDsl.acquireAs(tag(random), lock, random.between(20, 100));
    }

    /** Returns a command of the holder: a release, or an acquire of another lock. */
    static Command.Builder holding(SeededRandom random, LockModel lock, WorldModel world) {
        ObjectId id = new ObjectId(lock.id);
        if (random.oneIn(12)) {
            return lock.addressed(LockDsl.extendAs(lock.tag(), id, random.below(40), world.anyToken(random, lock.id)));
        }
        return random.oneIn(2)
                ? lock.addressed(LockDsl.releaseAs(lock.tag(), id, 0))
                : random.pick(DeadlockModel.locks(world).toList())
                        .addressed(leased(random, LockDsl.acquireAs(lock.tag(), id)));
    }

    private static Command.Builder leased(SeededRandom random, Command.Builder command) {
        if (command.getLock().hasAcquire() && random.oneIn(5)) {
            command.getLockBuilder().getAcquireBuilder().setLeaseNanos(random.between(1, 60));
        }
        return command;
    }

    static Command.Builder any(SeededRandom random, long object, long session, WorldModel world) {
        return random.oneIn(30)
                ? LockDsl.extendAs(tag(random), new ObjectId(object), random.below(40), 0)
                : leased(random, withoutLease(random, object, session, world));
    }

    private static Command.Builder withoutLease(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId lock = new ObjectId(object);
        long tag = tag(random);
        return switch (random.below(16)) {
            case 0, 1 -> LockDsl.acquireAs(tag, lock);
            case 2 -> LockDsl.acquireAs(tag, lock, 0);
            case 3 -> LockDsl.acquireAs(tag, lock, random.oneIn(20) ? Long.MAX_VALUE - random.below(3) : 200);
            case 4, 5, 6 -> LockDsl.acquireAs(tag, lock, random.between(1, 40));
            case 7 -> random.oneIn(4) ? LockDsl.force(lock) : LockDsl.acquireAs(tag, lock, 10);
            case 8, 9 -> LockDsl.releaseAs(holder(random, object, session, world), lock, 0);
            default -> LockDsl.releaseAs(holder(random, object, session, world), lock, world.anyToken(random, object));
        };
    }

    /** Returns the tag of the holder in most cases. */
    static long holder(SeededRandom random, long object, long session, WorldModel world) {
        return world.object(object) instanceof LockModel lock && lock.isHeldBy(session) && !random.oneIn(5)
                ? lock.tag()
                : tag(random);
    }
}
