// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.server.node.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for real processes by polling, with a time limit. There is no simulated time here. */
public final class Await {
    private static final long POLL_MILLIS = 50;

    private Await() {}

    /**
     * Waits until the attempt returns a value.
     *
     * @param missing describes the state when the time is over, for the exception
     * @throws ClusterFaultException if there is no value in that time
     */
    public static <T> T answer(Duration patience, Supplier<Optional<T>> attempt, Supplier<String> missing) {
        List<T> found = new ArrayList<>();
        if (!within(patience, () -> attempt.get().map(found::add).isPresent())) {
            throw new ClusterFaultException("after " + patience.toMillis() + " ms: " + missing.get());
        }
        return found.get(0);
    }

    /**
     * Waits until the condition holds.
     *
     * @throws ClusterFaultException with the text if it does not hold in that time
     */
    public static void until(Duration patience, BooleanSupplier condition, String otherwise) {
        answer(patience, () -> Optional.of(condition.getAsBoolean()).filter(holds -> holds), () -> otherwise);
    }

    /** Waits until the condition holds, and returns false if it does not in that time. */
    public static boolean within(Duration patience, BooleanSupplier condition) {
        boolean holds = Polling.within(patience, POLL_MILLIS, condition::getAsBoolean);
        if (!holds && Thread.currentThread().isInterrupted()) {
            throw new ClusterFaultException("interrupted while waiting");
        }
        return holds;
    }

    /**
     * Runs a task that may hang on another thread, and returns its result or throws its unchecked exception.
     *
     * @throws ClusterFaultException with the text if the task does not end in that time
     */
    public static <T> T result(Duration patience, Callable<T> task, String otherwise)
            throws ExecutionException, InterruptedException {
        FutureTask<T> future = new FutureTask<>(task);
        Thread thread = new Thread(future, "bounded-task");
        thread.setDaemon(true);
        thread.start();
        try {
            return future.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new ClusterFaultException(otherwise + " at " + Arrays.toString(thread.getStackTrace()), e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e;
        }
    }

    /** Waits between two faults. */
    public static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterFaultException("interrupted while waiting", e);
        }
    }
}
