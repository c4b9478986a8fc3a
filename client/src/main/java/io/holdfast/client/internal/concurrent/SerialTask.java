// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A task that runs after each signal, but never twice at the same time. Each run <i>happens-before</i> the next one.
 * This class is thread-safe.
 */
public final class SerialTask {
    private final Executor executor;
    private final Runnable task;

    /** Signals that no finished run has served; 0 while the task neither runs nor waits for a thread. */
    private final AtomicInteger signals = new AtomicInteger();

    public SerialTask(Executor executor, Runnable task) {
        this.executor = executor;
        this.task = task;
    }

    /** Lets a run begin after this call. Several signals may share a run. */
    public void signal() {
        if (signals.getAndUpdate(before -> Math.min(before + 1, 2)) == 0) {
            executor.execute(this::run);
        }
    }

    private void run() {
        signals.getAndSet(1);
        try {
            task.run();
        } finally {
            if (!signals.compareAndSet(1, 0)) {
                executor.execute(this::run); // behind the other tasks, so that they take turns
            }
        }
    }
}
