// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.LockExtend;
import io.holdfast.protocol.v1.LockLease;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.rows.LockRow;
import org.jspecify.annotations.Nullable;

/**
 * Rules of leases, which end a grant although its session lives. The lease and the lock delay share the timer of the
 * lock, because a lock is never both held and closed. Callers write the rows that the methods return.
 */
final class LockLeases {
    private LockLeases() {}

    static boolean has(LockRow lock) {
        return lock.getLeaseUntil() != 0;
    }

    /** Lets the grant end after that time from now. Does nothing if the time is 0. */
    static LockRow set(ApplyContext context, ObjectId object, LockRow held, long nanos) {
        if (nanos == 0) {
            return held;
        }
        LockRow unlimited = remove(context, object, held);
        long until = context.timers().deadlineIn(nanos);
        context.timers().arm(until, object, 0, held.getSession());
        return unlimited.toBuilder().setLeaseUntil(until).build();
    }

    /**
     * Applies the lease of a further hold. The code that has the earlier holds relies on its time, so it never shrinks.
     */
    static LockRow lengthen(ApplyContext context, ObjectId object, LockRow held, long nanos) {
        boolean isLonger = isLonger(context, held, nanos);
        return isLonger ? set(context, object, held, nanos) : held;
    }

    /** Returns whether the grant has a lease that ends before that time from now. */
    static boolean isLonger(ApplyContext context, LockRow held, long nanos) {
        return has(held) && context.timers().deadlineIn(nanos) > held.getLeaseUntil();
    }

    static LockRow remove(ApplyContext context, ObjectId object, LockRow lock) {
        if (!has(lock)) {
            return lock;
        }
        context.timers().disarm(lock.getLeaseUntil(), object, 0);
        return lock.toBuilder().clearLeaseUntil().build();
    }

    /** Ends the grant whose timer has fired. The holder may still run, so the lock delay applies. */
    static LockRow expire(ApplyContext context, ObjectId object, LockRow held) {
        LockRow free = LockOwnership.release(
                context, object, held.toBuilder().clearLeaseUntil().build());
        return free.getDelay() > 0 ? LockOwnership.close(context, object, free) : free;
    }

    /** Returns the rest of the lease; 0 if there is none. It is at least 1 while the timer waits for its turn. */
    static long left(long now, LockRow lock) {
        return has(lock) ? Math.max(1, lock.getLeaseUntil() - now) : 0;
    }

    /** Describes the lease for a command that was applied at the log time {@code since}. */
    static LockLease describe(ApplyContext context, LockRow held, long since) {
        return LockLease.newBuilder()
                .setWaitedNanos(context.now() - since)
                .setLeftNanos(Math.max(0, held.getLeaseUntil() - context.now()))
                .build();
    }

    /** Returns why the command is not valid; null if it is. */
    static @Nullable CommandOutcome refusal(LockExtend command) {
        return command.getLeaseNanos() != 0
                ? null
                : CommandOutcome.refused(
                        RefusalCode.INVALID_ARGUMENT, "The lease is 0. To end the grant now, release the lock.");
    }
}
