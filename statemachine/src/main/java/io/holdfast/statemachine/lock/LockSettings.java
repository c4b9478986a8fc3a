// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.OnDeadlock;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RLockParameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.rows.LockRow;
import org.jspecify.annotations.Nullable;

/** Checks the parameters of a Lock or an RLock, and creates its row from them. */
final class LockSettings {
    private LockSettings() {}

    /** Returns the same parameters, with the value that each default stands for. */
    static Parameters persistent(Parameters parameters) {
        if (parameters.hasRlock()) {
            RLockParameters rlock = parameters.getRlock();
            return Parameters.newBuilder()
                    .setRlock(rlock.toBuilder()
                            .setOnDeadlockValue(resolve(rlock.getOnDeadlockValue(), OnDeadlock.ON_DEADLOCK_REFUSE)))
                    .build();
        }
        LockParameters lock = parameters.getLock();
        return Parameters.newBuilder()
                .setLock(lock.toBuilder()
                        .setOnDeadlockValue(resolve(lock.getOnDeadlockValue(), OnDeadlock.ON_DEADLOCK_WAIT)))
                .build();
    }

    /** Uses numbers, because a request may have one that this release does not define. */
    private static int resolve(int value, OnDeadlock defaultValue) {
        return value == OnDeadlock.ON_DEADLOCK_DEFAULT_VALUE ? defaultValue.getNumber() : value;
    }

    /** Returns why the parameters are not valid; null if they are. */
    static @Nullable CommandOutcome refusal(Parameters parameters) {
        LockParameters lock = parameters.getLock();
        RLockParameters rlock = parameters.getRlock();
        if (lock.getOwnership() == Ownership.UNRECOGNIZED
                || lock.getLockDelayNanos() < 0
                || rlock.getLockDelayNanos() < 0
                || lock.getOnDeadlock() == OnDeadlock.UNRECOGNIZED
                || rlock.getOnDeadlock() == OnDeadlock.UNRECOGNIZED) {
            return invalid("A lock must have the ownership SESSION or NONE, a lock delay of 0 to 2^63-1 nanoseconds,"
                    + " and must refuse or wait on a deadlock.");
        }
        boolean owned = lock.getOwnership() == Ownership.OWNERSHIP_SESSION;
        return owned || lock.getOnDeadlock() != OnDeadlock.ON_DEADLOCK_REFUSE
                ? null
                : invalid("A lock without an owner cannot refuse deadlocks, because any session may release it.");
    }

    private static CommandOutcome invalid(String detail) {
        return CommandOutcome.refused(RefusalCode.INVALID_ARGUMENT, detail);
    }

    /** Returns the row of a new lock with {@link #persistent} parameters. */
    static LockRow row(Parameters parameters) {
        if (parameters.hasRlock()) {
            RLockParameters rlock = parameters.getRlock();
            return LockRow.newBuilder()
                    .setReentrant(true)
                    .setDelay(rlock.getLockDelayNanos())
                    .setCertain(true)
                    .setRefusesDeadlock(rlock.getOnDeadlock() == OnDeadlock.ON_DEADLOCK_REFUSE)
                    .build();
        }
        LockParameters lock = parameters.getLock();
        boolean refuses = lock.getOnDeadlock() == OnDeadlock.ON_DEADLOCK_REFUSE;
        return LockRow.newBuilder()
                .setOwnership(lock.getOwnership())
                .setDelay(lock.getLockDelayNanos())
                .setCertain(refuses)
                .setRefusesDeadlock(refuses)
                .build();
    }

    static void describe(Parameters parameters, ParameterText text) {
        text.add("ownership", parameters.getLock().getOwnership(), Ownership.OWNERSHIP_SESSION);
        text.add("lock_delay_nanos", parameters.getLock().getLockDelayNanos());
        text.add("on_deadlock", parameters.getLock().getOnDeadlock(), OnDeadlock.ON_DEADLOCK_DEFAULT);
        text.add("lock_delay_nanos", parameters.getRlock().getLockDelayNanos());
        text.add("on_deadlock", parameters.getRlock().getOnDeadlock(), OnDeadlock.ON_DEADLOCK_DEFAULT);
    }
}
