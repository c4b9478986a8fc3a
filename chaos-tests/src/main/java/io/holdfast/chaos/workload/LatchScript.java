// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.latch.SharedLatch;
import java.util.concurrent.Future;

/** Uses a latch with an initial count, also with a guard. */
final class LatchScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedLatch latch = trial.create(client -> client.newLatch(1));
        trial.refuses(
                "count down with a stale guard",
                StaleTokenException.class,
                latch.guardedBy(trial.staleGuard())::countDown);
        trial.timesOut("await with a timeout", false, () -> latch.await(Trial.SHORT));
        Future<?> woken =
                trial.waits("await", latch::awaitAsync, () -> latch.inspect().waiters());
        trial.expect("countDown", latch::countDown, null, woken::get);
        trial.expect("trySetCount", () -> latch.trySetCount(2), 2, latch::getCount);
        trial.commits(latch.step().countDown(), 1, latch.step().getCount());
        trial.readsStale(1, latch::getCountStale);
        trial.readsStale(1, latch.stale()::getCount);
    }
}
