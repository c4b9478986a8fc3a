// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A task that is either run or rejected, exactly once. An executor can throw an exception although it has accepted the
 * task, for example if it cannot start a thread. So the caller may submit the task again.
 */
public final class Callback implements Runnable {
    private final Runnable task;
    private final Consumer<Throwable> rejected;
    private final AtomicBoolean begun = new AtomicBoolean();

    /**
     * Creates a callback.
     *
     * @param rejected receives the exception of the executor, on a thread that may run code of the application
     */
    public Callback(Runnable task, Consumer<Throwable> rejected) {
        this.task = task;
        this.rejected = rejected;
    }

    @Override
    public void run() {
        if (begun.compareAndSet(false, true)) {
            task.run();
        }
    }

    boolean hasBegun() {
        return begun.get();
    }

    public void reject(Throwable refusal) {
        if (begun.compareAndSet(false, true)) {
            rejected.accept(refusal);
        }
    }
}
