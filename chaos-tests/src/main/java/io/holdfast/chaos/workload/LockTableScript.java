// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.DeadlockException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLockTable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;

/** Uses several keys of a lock table, and ends a hold by its lease. */
final class LockTableScript implements Script {

    /** Tag of a second owner in the session. */
    private static final long OTHER = Long.MAX_VALUE;

    @Override
    public void run(Trial trial) {
        keys(trial);
        leases(trial);
    }

    private static void keys(Trial trial) {
        SharedLockTable table = trial.create(HoldfastClient::newLocks);
        LockHandle own = trial.get("acquire", table.get("a")::acquire);
        LockHandle foreign = trial.get("acquire another key", table.get("b").ownedBy(OTHER)::acquire);
        trial.expect("inspect", 2L, () -> table.inspect().keysInUse());
        Future<LockHandle> wait = trial.waits(
                "wait",
                table.get("b")::acquireAsync,
                () -> table.get("b").inspect().waiters());
        trial.refuses("close a cycle", DeadlockException.class, table.get("a").ownedBy(OTHER)::acquire);
        trial.expect("release", foreign::release, true, () -> wait.get().token() > foreign.token());
        trial.expect("release again", own::release, false, table.get("a")::isLocked);
        trial.expect("forceRelease", true, table.get("b")::forceRelease);
        trial.expect("inspect an idle table", List.of(), () -> table.inspect().keys());
    }

    private static void leases(Trial trial) {
        RLockOptions options = new RLockOptions(Duration.ofMillis(1), DeadlockPolicy.WAIT);
        SharedKeyLock lock = trial.create(client -> client.newLocks(options)).get("a");
        SharedEvent event = trial.create(HoldfastClient::newEvent);
        LockHandle held = trial.get("acquire with a lease", lock.withLease(Trial.LONG)::acquire);
        trial.expect("write within the lease", event.guardedBy(held)::set, true, event::isSet);
        trial.expect(
                "shorten the lease",
                () -> held.extendLease(Trial.SHORT),
                true,
                () -> lock.ownedBy(OTHER).acquire().token() > held.token());
        trial.expect("isHeld", false, held::isHeld);
        trial.refuses("write after the lease", StaleTokenException.class, event.guardedBy(held.guard())::clear);
        trial.refuses("release after the lease", LeaseLostException.class, held::release);
    }
}
