// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Uses both kinds of locks and their conditions without handles, as programs for the JDK's interfaces do. */
@SuppressWarnings({"WaitNotInLoop", "JavaUtilDate"}) // the script predicts each single wait
final class JdkLockScript implements Script {
    @Override
    public void run(Trial trial) {
        SharedRLock reentrant = trial.create(HoldfastClient::newRLock);
        for (SharedMutex lock : List.<SharedMutex>of(trial.create(HoldfastClient::newLock), reentrant)) {
            trial.expect("lock with a lease", lock.withLease(Trial.LONG)::lockInterruptibly, 0, lock::getQueueLength);
            trial.expect("force the release of a free lock", lock::unlock, false, lock::forceRelease);
            trial.expect("lock", lock::lock, true, lock::isLocked);
            awaitWithoutSignal(
                    trial,
                    trial.create(client ->
                            trial.stage().choose(2) == 0 ? lock.newCondition() : lock.condition(trial.newName())));
            trial.expect("extendLease", () -> lock.extendLease(Trial.LONG), true, lock::isLocked);
            trial.expect("unlock", lock::unlock, false, lock::isLocked);
            trial.expect(
                    "acquire as a step",
                    () -> trial.client()
                            .transaction()
                            .then(lock.step().acquire())
                            .commit(),
                    true,
                    lock::isLocked);
        }
        trial.expect("lockInterruptibly", reentrant::lockInterruptibly, true, reentrant::isHeldByCurrentThread);
        trial.expect(
                "token", true, () -> reentrant.token() == reentrant.inspect().token());
        SharedCondition doomed = trial.create(client -> reentrant.condition(trial.newName()));
        trial.expect("getHoldCount", 2, reentrant::getHoldCount);
        trial.refuses(
                "awaitUninterruptibly", ObjectDeletedException.class, () -> awaitDeletion(trial.client(), doomed));
    }

    private static void awaitWithoutSignal(Trial trial, SharedCondition condition) {
        trial.timesOut("awaitNanos", false, () -> condition.awaitNanos(Trial.SHORT.toNanos()) > 0);
        trial.timesOut("awaitPredicate", false, () -> condition.awaitPredicate(() -> false, Trial.SHORT));
        trial.timesOut("awaitResult", null, () -> condition.awaitResult(() -> null, Trial.SHORT));
        trial.expect("awaitUntil", false, () -> condition.awaitUntil(new Date(0)));
    }

    /** Waits until another thread has deleted the condition. Unlike a signal, a deletion can simply be repeated. */
    private static void awaitDeletion(HoldfastClient client, SharedCondition condition) {
        AtomicBoolean isOver = new AtomicBoolean();
        Runnable deletion = () -> {
            while (!isOver.get()) {
                try {
                    if (condition.hasWaiters()) {
                        client.delete(condition.name());
                    }
                } catch (HoldfastException e) {
                    // A fault has failed the call, or the condition is deleted already.
                }
                Await.pause(25);
            }
        };
        new Thread(deletion, "deletion").start();
        try {
            condition.awaitUninterruptibly();
        } finally {
            isOver.set(true);
        }
    }
}
