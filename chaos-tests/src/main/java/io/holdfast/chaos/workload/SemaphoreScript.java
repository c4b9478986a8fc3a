// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.object.Guard;
import io.holdfast.client.semaphore.SemaphoreOptions;
import io.holdfast.client.semaphore.SharedSemaphore;
import java.util.concurrent.Future;

/** Uses the options of a semaphore, and ends waits that others stand behind. */
final class SemaphoreScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedSemaphore semaphore = trial.create(client -> client.newSemaphore(3, SemaphoreOptions.BOUNDED));
        Guard stale = trial.staleGuard();
        trial.refuses("acquire with a stale guard", StaleTokenException.class, semaphore.guardedBy(stale)::acquire);
        trial.refuses("release too many", IllegalStateException.class, semaphore::release);
        trial.expect("acquire", semaphore::acquire, 2, semaphore::availablePermits);
        trial.timesOut("acquire with a timeout", false, () -> semaphore.tryAcquire(3, Trial.SHORT));
        trial.expect("wait behind a wait that times out", "granted", () -> {
            Future<Boolean> many = semaphore.tryAcquireAsync(3, Trial.SHORT);
            Future<?> one = semaphore.acquireAsync();
            if (many.get() || semaphore.hasQueuedThreads()) {
                return "stranded";
            }
            one.get();
            return "granted";
        });
        Future<?> many = trial.waits(
                "wait",
                () -> semaphore.acquireAsync(3),
                () -> semaphore.inspect().waiters());
        trial.expect("getQueueLength", 1, semaphore::getQueueLength);
        trial.expect("drain beside a wait", 0, semaphore::drainPermits);
        trial.expect(
                "cancel",
                () -> many.cancel(false),
                null,
                () -> semaphore.acquireAsync().get());
        trial.expect("release", () -> semaphore.release(2), 2, semaphore::drainPermits);

        SharedSemaphore unowned =
                trial.create(client -> client.newSemaphore(1, SemaphoreOptions.DEFAULT.ownedByNobody()));
        trial.expect(
                "acquire without an owner",
                unowned::acquireUninterruptibly,
                0,
                () -> unowned.inspect().holdersTotal());
    }
}
