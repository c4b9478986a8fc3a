// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Event loop without a thread. Its scheduled tasks wait until the test ends a turn. */
final class ManualLoop extends ScheduledThreadPoolExecutor {
    final List<Runnable> tasks = new CopyOnWriteArrayList<>();

    ManualLoop() {
        super(0);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        if (isShutdown()) {
            throw new RejectedExecutionException();
        }
        tasks.add(task);
        return null;
    }

    @Override
    public void execute(Runnable task) {
        throw new AssertionError("Netty would run this task before it polls its sockets");
    }

    void turn() {
        List<Runnable> due = List.copyOf(tasks);
        tasks.clear();
        due.forEach(Runnable::run);
    }
}
