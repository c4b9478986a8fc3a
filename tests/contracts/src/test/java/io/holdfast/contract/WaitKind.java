// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.contract.OtherThread.Action;
import io.holdfast.contract.WaitKind.Wait;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * A way to wait. It prepares an object for which one client must wait, and which another client observes.
 *
 * @param grantsSomething whether a successful wait leaves something in the cluster
 * @param timeoutFailure the exception of an expired timeout; null if that is a result
 * @param lock opens the lock of the condition with that name; null for other objects
 */
public record WaitKind(
        String name,
        boolean grantsSomething,
        Class<?> timeoutFailure,
        BiFunction<HoldfastClient, String, SharedMutex> lock,
        Preparation preparation) {
    public interface Preparation {
        Wait prepare(HoldfastClient mine, HoldfastClient other, String name) throws Exception;
    }

    public interface Blocking {
        Object await(Duration timeout) throws Exception;
    }

    /**
     * A wait that has not begun.
     *
     * @param grant lets the wait succeed
     * @param inClient returns what the waiting client reports to have, from the result of the wait, which is null after
     *     a failure: a token, a count, or 0 for nothing
     * @param inCluster returns the same according to the cluster
     */
    public record Wait(
            Blocking blocking,
            Function<Duration, CompletableFuture<?>> async,
            LongSupplier waiters,
            Action grant,
            ToLongFunction<Object> inClient,
            LongSupplier inCluster) {
        /** Creates a wait that grants nothing. */
        public Wait(
                Blocking blocking, Function<Duration, CompletableFuture<?>> async, LongSupplier waiters, Action grant) {
            this(blocking, async, waiters, grant, result -> 0, () -> 0);
        }
    }

    public static WaitKind granting(String name, Preparation preparation) {
        return new WaitKind(name, true, null, null, preparation);
    }

    public static WaitKind observing(String name, Preparation preparation) {
        return new WaitKind(name, false, null, null, preparation);
    }

    /** Returns 1 for the result of a wait that has succeeded, otherwise 0. */
    public static long count(Object result) {
        return result == null || result.equals(false) ? 0 : 1;
    }

    public boolean isCondition() {
        return lock != null;
    }
}
