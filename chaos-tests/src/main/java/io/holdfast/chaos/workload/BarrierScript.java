// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.barrier.SharedBarrier;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Breaks barriers in each way, and repairs them. */
final class BarrierScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedBarrier barrier = trial.create(client -> client.newBarrier(2));
        Future<?> wait = trial.waits(
                "await", barrier::awaitAsync, () -> barrier.inspect().waiters());
        trial.expect("getNumberWaiting", 1, barrier::getNumberWaiting);
        trial.expect("abort", barrier::abort, true, barrier::isBroken);
        trial.refuses("end the wait", BrokenBarrierException.class, wait::get);
        trial.expect("reset", barrier::reset, false, barrier::isBroken);
        trial.timesOut("await with a timeout", TimeoutException.class, () -> barrier.await(Trial.SHORT));

        SharedBarrier impatient = trial.create(client -> client.barrier(trial.newName(), 2, Trial.SHORT));
        trial.timesOut("await with the barrier's timeout", BrokenBarrierException.class, impatient::await);

        AtomicLong actions = new AtomicLong();
        SharedBarrier acting = trial.create(client -> client.newBarrier(1, () -> {
            if (actions.incrementAndGet() > 1) {
                throw new ArithmeticException("the second action fails");
            }
        }));
        trial.expect("run the action", acting::await, 1, actions::get);
        trial.refuses("fail in the action", ArithmeticException.class, acting::await);
        trial.expect("break by the action", true, acting::isBroken);
    }
}
