// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** A thread that performs one task, can be interrupted, and ends with the test. */
public final class OtherThread<T> implements AutoCloseable {
    private final FutureTask<T> task;
    private final Thread thread;

    private OtherThread(Callable<T> action) {
        this.task = new FutureTask<>(action);
        this.thread = new Thread(task, "other");
        thread.setDaemon(true);
    }

    /** Task that may throw any exception. */
    public interface Action {
        void run() throws Exception;
    }

    public static <T> OtherThread<T> calls(Callable<T> action) {
        OtherThread<T> other = new OtherThread<>(action);
        other.thread.start();
        return other;
    }

    public static OtherThread<Void> runs(Action action) {
        return calls(() -> {
            action.run();
            return null;
        });
    }

    public boolean isDone() {
        return task.isDone();
    }

    public void interrupt() {
        thread.interrupt();
    }

    /** Returns whether the thread is parked, with or without a timeout. */
    public boolean isParked() {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    /** Interrupts the thread, and waits until it has ended, or has cleared the interrupt and is parked again. */
    public void interruptAndAwaitReaction() throws Exception {
        thread.interrupt();
        Await.until(() -> isDone() || (!thread.isInterrupted() && isParked()));
    }

    /** Waits for the result, or throws the exception of the task, wrapped. */
    public T result() throws Exception {
        return task.get();
    }

    /** Interrupts it, and waits for its end. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
