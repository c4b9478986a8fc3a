// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Lets users take turns on the threads of an executor. The callers bound the tasks. Safe for any thread. */
public final class FairTasks {
    private final Executor threads;
    /** Has one task for each call of {@link #runNext} that waits in the executor. */
    private final UserTurns<Runnable> waiting = new UserTurns<>();

    public FairTasks(Executor threads) {
        this.threads = threads;
    }

    /**
     * Runs a task after the earlier ones of its user.
     *
     * @throws RejectedExecutionException if the executor is full or has stopped; the task never runs then
     */
    public synchronized void execute(long user, Runnable task) {
        waiting.add(user, task);
        try {
            threads.execute(this::runNext);
        } catch (RejectedExecutionException e) {
            waiting.removeLast(user);
            throw e;
        }
    }

    private void runNext() {
        Runnable next;
        synchronized (this) {
            next = waiting.remove();
        }
        next.run();
    }
}
