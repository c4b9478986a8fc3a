// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lifecycle;

import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.internal.command.ClientContext;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.lifecycle.Lifecycle;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumes a long-lived part of a client after a failure, or ends it. Its owner reports each result. This class decides
 * by {@link Causes}, schedules the next step, and has the state that the program sees.
 *
 * <p>At most one step is scheduled. Steps run on the client's own threads, and may block. This class is thread-safe,
 * and no method blocks.
 */
public final class Healing implements Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Healing.class);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MOST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SessionKeeper keeper;
    private final Executor threads;
    private final Supervisor supervisor;
    private final String subject;
    private final Consumer<Throwable> stop;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    // Only the holder of the monitor writes the following fields.
    private volatile boolean hasEnded;
    private volatile @Nullable Throwable cause;
    private volatile @Nullable Lifecycle part;
    private long pauseNanos = FIRST_PAUSE_NANOS;
    private @Nullable Runnable next;
    private @Nullable Future<?> timer;

    /**
     * Creates an active instance.
     *
     * @param subject names the owner in the log
     * @param stop releases the owner's resources after a final failure; it runs at most once, and must not block
     */
    public Healing(ClientContext client, String subject, Consumer<Throwable> stop) {
        this.keeper = client.keeper();
        this.threads = client.callbacks().ownThreads();
        this.supervisor = Supervisor.of(client);
        this.subject = subject;
        this.stop = stop;
    }

    /** Lets a reconnection run the scheduled step at once, and the end of the client end this instance. */
    public void begin() {
        supervisor.add(this);
        if (hasEnded) {
            supervisor.remove(this);
        }
    }

    /** Reports this instance as resuming while a part, which resumes by itself, does so. */
    public synchronized void dependOn(Lifecycle current) {
        part = current;
    }

    /** Records that the owner works. */
    public synchronized void working() {
        if (!hasEnded && cause != null) {
            LOG.debug("resumed subject={}", subject);
            cause = null;
            pauseNanos = FIRST_PAUSE_NANOS;
        }
    }

    /** Records that the owner waits for a cause to pass. */
    public synchronized void waiting(Throwable reason) {
        if (hasEnded) {
            return;
        }
        Throwable before = cause;
        cause = reason;
        if (Causes.isRoutine(reason) || reason.getClass().isInstance(before)) {
            LOG.debug("interrupted; trying again subject={} reason={}", subject, reason.getMessage());
        } else {
            LOG.warn("interrupted; trying again subject={} reason={}", subject, reason.getMessage());
        }
    }

    /** Waits if the cause can pass, and ends otherwise. This is for an owner that repeats its attempts anyway. */
    public void failed(Throwable reason) {
        if (Causes.canPass(reason, keeper)) {
            waiting(reason);
        } else {
            end(reason);
        }
    }

    /** Runs the attempt after a growing pause if the cause can pass, and ends otherwise. */
    public void failed(Throwable reason, Runnable attempt) {
        failed(reason);
        schedule(attempt, nextPause());
    }

    private synchronized long nextPause() {
        long most = pauseNanos;
        pauseNanos = Math.min(2 * most, MOST_PAUSE_NANOS);
        return ThreadLocalRandom.current().nextLong(most / 2, most); // spreads the attempts of many clients
    }

    /** Schedules the next step, unless this instance has ended. An exception of the step counts as a failure. */
    public synchronized void schedule(Runnable step, long delayNanos) {
        if (!hasEnded) {
            unschedule();
            next = step;
            timer = keeper.schedule(this::wake, delayNanos);
        }
    }

    private synchronized @Nullable Runnable unschedule() {
        Runnable step = next;
        next = null;
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
        return step;
    }

    void wake() {
        Runnable step = unschedule();
        if (step != null) {
            threads.execute(() -> run(step));
        }
    }

    private void run(Runnable step) {
        try {
            if (!hasEnded) {
                step.run();
            }
        } catch (Throwable e) {
            failed(e, step);
        }
    }

    /** Ends with a failure, whether or not it could pass. Only the first end counts. */
    public void end(Throwable reason) {
        if (finish(reason)) {
            try {
                stop.accept(reason);
            } finally {
                failure.complete(reason);
            }
        }
    }

    /** Ends without a failure, because the program has closed the owner. */
    public void close() {
        var _ = finish(null);
    }

    private synchronized boolean finish(@Nullable Throwable reason) {
        if (hasEnded) {
            return false;
        }
        cause = reason;
        hasEnded = true;
        unschedule();
        supervisor.remove(this);
        return true;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public synchronized State state() {
        if (hasEnded) {
            return State.ENDED;
        }
        return knownCause() == null && keeper.state() == SessionState.CONNECTED ? State.ACTIVE : State.RESUMING;
    }

    private @Nullable Throwable knownCause() {
        Lifecycle current = part;
        return cause == null && !hasEnded && current != null ? current.cause() : cause;
    }

    @Override
    public synchronized @Nullable Throwable cause() {
        Throwable known = knownCause();
        return known == null && state() == State.RESUMING
                ? new ClusterUnavailableException("The client is not connected to a leader. It continues to try.")
                : known;
    }

    @Override
    public void onFailure(Consumer<? super Throwable> listener) {
        Objects.requireNonNull(listener, "listener");
        CompletableFuture<?> _ = failure.thenAcceptAsync(reason -> report(listener, reason), threads);
    }

    private void report(Consumer<? super Throwable> listener, Throwable reason) {
        try {
            listener.accept(reason);
        } catch (Throwable e) {
            LOG.warn("failure listener failed subject={}", subject, e);
        }
    }

    @Override
    public String toString() {
        return "Lifecycle[" + subject + ", " + state() + "]";
    }
}
