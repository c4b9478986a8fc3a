// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.SessionLostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats the calls of a command while their failure can pass, until the timeout of the command. Not thread-safe. */
final class Resumption {
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long MOST_PAUSE_MILLIS = 5_000;

    private final HoldfastClient client;
    private final Duration timeout;
    private final Consumer<String> warnings;
    private final long begun = System.nanoTime();

    /** Wait for something. It returns null if the time has passed. */
    interface Wait<T> {
        @Nullable
        T within(Duration time) throws InterruptedException;
    }

    Resumption(HoldfastClient client, Duration timeout, Consumer<String> warnings) {
        this.client = client;
        this.timeout = timeout;
        this.warnings = warnings;
    }

    /** Returns the rest of the timeout; zero if it has passed. */
    Duration left() {
        Duration passed = Duration.ofNanos(System.nanoTime() - begun);
        return passed.compareTo(timeout) < 0 ? timeout.minus(passed) : Duration.ZERO;
    }

    /** Makes a call as soon as there is a session, and throws a refusal. Returns null after the timeout. */
    <T> @Nullable T start(Supplier<T> call) throws InterruptedException {
        return repeat(time -> call.get(), false);
    }

    /**
     * Opens an object and waits for it. Returns null after the timeout. The first attempt does not wait, so that a
     * right that the user never had ends the command, and one that is withdrawn later does not.
     */
    <T> @Nullable T await(Supplier<Wait<T>> open) throws InterruptedException {
        Wait<T> wait = start(open);
        if (wait == null) {
            return null;
        }
        T result = repeat(time -> wait.within(Duration.ZERO), false);
        return result != null || left().isZero() ? result : repeat(wait, true);
    }

    private <T> @Nullable T repeat(Wait<T> wait, boolean hasStarted) throws InterruptedException {
        Class<?> reported = null;
        long pause = FIRST_PAUSE_MILLIS;
        do {
            try {
                return wait.within(left());
            } catch (HoldfastException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (timeout.isZero() || !client.canPass(e) || !(hasStarted || lacksSession(e))) {
                    throw e;
                }
                if (e.getClass() != reported) {
                    reported = e.getClass();
                    warnings.accept("still waiting: "
                            + (e instanceof SessionLostException ? "the session was lost" : e.getMessage()));
                }
                // Without a session, the next call itself waits.
                pause = lacksSession(e) ? FIRST_PAUSE_MILLIS : Math.min(2 * pause, MOST_PAUSE_MILLIS);
                Thread.sleep(Math.min(pause, TimeUnit.MILLISECONDS.convert(left())));
            }
        } while (!left().isZero());
        return null;
    }

    private static boolean lacksSession(HoldfastException e) {
        return e instanceof SessionLostException
                || e instanceof ClusterUnavailableException
                || e instanceof AuthenticationException;
    }
}
