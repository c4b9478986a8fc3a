// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.DeadlockException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedRLock;
import java.util.List;
import java.util.concurrent.Future;

/** Uses the policies for deadlocks, forces a release, and signals all waiters of a condition. */
final class LockScript implements Script {

    /** Tag of a second owner in the session. */
    private static final long OTHER = Long.MAX_VALUE;

    @Override
    public void run(Trial trial) {

        SharedLock lock = trial.create(client -> client.newLock(LockOptions.DEFAULT.onDeadlock(DeadlockPolicy.REFUSE)));
        LockHandle handle = trial.get("acquire", lock::acquire);
        trial.refuses("acquire again", DeadlockException.class, lock::acquire);
        trial.timesOut("acquire with a timeout", null, () -> lock.tryAcquire(Trial.SHORT));
        trial.expect("forceRelease", List.of(true, false), () -> List.of(lock.forceRelease(), lock.isLocked()));
        trial.refuses("release a lost lock", LeaseLostException.class, handle::release);

        SharedLock patient = trial.create(HoldfastClient::newLock);
        LockHandle first = trial.get("acquire", patient::acquire);
        Future<LockHandle> second = trial.waits(
                "wait", patient::acquireAsync, () -> patient.inspect().waiters());
        trial.expect("getQueueLength", "true 1", () -> patient.hasQueuedThreads() + " " + patient.getQueueLength());
        trial.expect("release", first::release, true, () -> second.get().token() > first.token());
        trial.expect("release again", () -> second.get().release(), false, patient::locked);

        closeCycle(trial, DeadlockPolicy.REFUSE);
        closeCycle(trial, DeadlockPolicy.WAIT);
        signalAll(trial);
    }

    private static void closeCycle(Trial trial, DeadlockPolicy policy) {
        SharedRLock own = trial.create(client -> client.newRLock(RLockOptions.DEFAULT.onDeadlock(policy)));
        SharedRLock foreign = trial.create(client -> client.newRLock(RLockOptions.DEFAULT.onDeadlock(policy)));
        trial.get("acquire", foreign.ownedBy(OTHER)::acquire);
        trial.get("acquire", own::acquire);
        trial.expect("begin a cycle", true, () -> {
            Future<?> wait = own.ownedBy(OTHER).acquireAsync();
            return own.hasQueuedThreads() ? true : wait.get();
        });
        if (policy == DeadlockPolicy.REFUSE) {
            trial.refuses("close a cycle", DeadlockException.class, foreign::acquire);
        } else {
            var _ = trial.waits(
                    "wait in a cycle",
                    foreign::acquireAsync,
                    () -> foreign.inspect().waiters());
        }
    }

    @SuppressWarnings("WaitNotInLoop") // the script predicts this single wait
    private static void signalAll(Trial trial) {
        SharedRLock lock = trial.create(HoldfastClient::newRLock);
        SharedCondition own = trial.create(client -> lock.condition(trial.newName()));
        SharedCondition other = trial.get("open", () -> lock.ownedBy(OTHER).condition(own.name()));
        LockHandle handle = trial.get("acquire", lock::acquire);
        Future<Boolean> woken = trial.waits(
                "await", () -> own.awaitAsync(Trial.LONG), () -> own.inspect().waiters());
        LockHandle between = trial.get("acquire the released lock", other.lock()::acquire);
        trial.expect("getWaitQueueLength", 1, own::getWaitQueueLength);
        trial.expect("signalAll", other::signalAll, false, own::hasWaiters);
        trial.expect("release", between::release, true, woken::get);
        trial.expect("signal nobody", 0, () -> own.signal(1));
        trial.expect("release again", handle::release, false, lock::isLocked);
    }
}
