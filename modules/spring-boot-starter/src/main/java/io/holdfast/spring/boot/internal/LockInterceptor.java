// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.spring.boot.LockNotAcquiredException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Acquires and releases the lock around each call of a locked method. Thread-safe. */
final class LockInterceptor implements MethodInterceptor {
    /** Number of deleted tables and lost sessions after which one acquire fails. */
    private static final int MOST_FAILURES = 10;

    private final LockedMethods methods;
    private final boolean hasTransactions;
    private final Map<String, SharedLockTable> tables = new ConcurrentHashMap<>();

    LockInterceptor(LockedMethods methods, boolean hasTransactions) {
        this.methods = methods;
        this.hasTransactions = hasTransactions;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        LockedMethod method = methodOf(call);
        MethodHold hold = acquire(method, method.keyOf(call.getArguments()));
        Object result;
        try {
            result = hold.run(call);
            method.checkResult(result);
        } catch (Throwable failure) {
            try {
                release(hold, call);
            } catch (LeaseLostException e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
        release(hold, call);
        return result;
    }

    private LockedMethod methodOf(MethodInvocation call) {
        Class<?> type = Objects.requireNonNull(call.getThis()).getClass();
        return Objects.requireNonNull(methods.find(call.getMethod(), type));
    }

    private void release(MethodHold hold, MethodInvocation call) {
        if (!hasTransactions || !LockTransactions.release(hold, call)) {
            hold.release();
        }
    }

    /** Continues the wait in the next session, or in a new table with the same name. */
    private MethodHold acquire(LockedMethod method, String key) {
        String label = method.table() + "[" + key + "] of " + method.name();
        HoldfastClient client = methods.clientFor(method);
        long begun = System.nanoTime();
        for (int failures = 1; ; failures++) {
            try {
                SharedMutex lock = open(client, method.table()).get(key);
                Duration lease = method.lease();
                LockHandle handle = (lease == null ? lock : lock.withLease(lease))
                        .tryAcquire(method.timeout().minusNanos(System.nanoTime() - begun));
                if (handle == null) {
                    throw timedOut(label, method.timeout(), client.state());
                }
                return new MethodHold(client, handle, label);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LockNotAcquiredException(
                        "The wait for the lock " + label + " was interrupted. The method has not run.", e);
            } catch (ObjectDeletedException | SessionLostException e) {
                tables.remove(method.table());
                if (failures == MOST_FAILURES) {
                    throw e;
                }
            }
        }
    }

    private static LockNotAcquiredException timedOut(String label, Duration timeout, ConnectionState state) {
        String cluster = state == ConnectionState.CONNECTED
                ? ""
                : " The cluster does not answer, and the client is " + state + ".";
        return new LockNotAcquiredException(
                "The lock " + label + " was not granted within the timeout of " + timeout.toMillis() + " ms." + cluster
                        + " The method has not run.",
                null);
    }

    /** Opens a table outside the map's locks, so that callers without a session do not wait one after the other. */
    private SharedLockTable open(HoldfastClient client, String name) {
        SharedLockTable table = tables.get(name);
        if (table == null) {
            table = client.locks(name);
            tables.put(name, table);
        }
        return table;
    }
}
