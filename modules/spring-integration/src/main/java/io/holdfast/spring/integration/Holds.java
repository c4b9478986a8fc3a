// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.integration;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.LockOwner;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.lock.SharedMutex;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.CannotAcquireLockException;

/**
 * Holds that threads have in one registry. Thread-safe.
 *
 * <p>Spring's leader initiator confirms that it still leads by acquiring its lock again, and releases the lock before
 * it reports a loss. So a holder must not get a new grant in place of a lost one, and must not wait for a cluster that
 * does not answer: another instance may be elected meanwhile.
 */
final class Holds {
    /** Interval at which a waiting holder checks its connection. */
    private static final long CHECK_MILLIS = 20;

    /** Number of deleted tables and lost sessions after which one acquire fails. */
    private static final int MOST_FAILURES = 10;

    private final HoldfastClient client;
    private final String name;
    private final Map<Owner, Hold> held = new ConcurrentHashMap<>();

    /** The table; null until the next acquire opens it. */
    private volatile @Nullable SharedLockTable table;

    private volatile boolean renews;

    /** Holder of a key. The thread does not identify it, because callbacks of the client share threads. */
    private record Owner(String key, long tag) {
        Owner(String key) {
            this(key, LockOwner.current().tag());
        }
    }

    /** Grant of a thread, its lease or null, and the number of its acquires. */
    private record Hold(LockHandle handle, @Nullable Duration lease, int count, Renewal renewal) {
        Hold plus(int acquires) {
            return new Hold(handle, lease, Math.addExact(count, acquires), renewal);
        }
    }

    /** Way to wait for a lock. It returns null if the lock was not granted. */
    interface Acquire<E extends Exception> {
        @Nullable
        LockHandle from(SharedMutex lock) throws E;
    }

    Holds(HoldfastClient client, String name) {
        this.client = client;
        this.name = Objects.requireNonNull(name, "name");
        this.table = client.sessionId() == 0 ? null : client.locks(name);
    }

    /** Sets whether later leases are renewed while their threads hold them. */
    void renewLeases(boolean enabled) {
        renews = enabled;
    }

    /** Returns the key of a lock. Other types are refused, because their text may differ between processes. */
    static String key(Object key) {
        if (key instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException("The key of a lock must be a String: " + key);
    }

    String name() {
        return name;
    }

    private SharedMutex lock(String key) {
        SharedLockTable open = table;
        if (open == null) {
            open = client.locks(name);
            table = open;
        }
        return open.get(key);
    }

    /** Returns whether the calling thread has acquired the lock. A repeated acquire keeps the lease of the first. */
    <E extends Exception> boolean acquire(String key, @Nullable Duration lease, Acquire<E> acquire) throws E {
        Hold hold = held.get(new Owner(key));
        if (hold != null) {
            if (!isConfirmed(hold.handle())) {
                throw new CannotAcquireLockException(lost(key) + " Unlock it before you acquire it again.");
            }
            held.put(new Owner(key), hold.plus(1));
            return true;
        }
        LockHandle handle = grant(key, lease, acquire);
        if (handle != null) {
            Renewal renewal = new Renewal(handle);
            held.put(new Owner(key), new Hold(handle, lease, 1, renewal));
            if (renews && lease != null) {
                renewal.keep(lease);
            }
        }
        return handle != null;
    }

    /** Continues the wait in the next session, or in a new table with the same name. */
    private <E extends Exception> @Nullable LockHandle grant(String key, @Nullable Duration lease, Acquire<E> acquire)
            throws E {
        for (int failures = 1; ; failures++) {
            try {
                return acquire.from(lease == null ? lock(key) : lock(key).withLease(lease));
            } catch (ObjectDeletedException | SessionLostException e) {
                if (e instanceof ObjectDeletedException) {
                    table = null;
                }
                if (failures == MOST_FAILURES) {
                    throw e;
                }
            }
        }
    }

    /** Asks the cluster, because only it has a record of a forced release. */
    private boolean isConfirmed(LockHandle handle) {
        if (!handle.isHeld()) {
            return false;
        }
        CompletableFuture<Boolean> isSameGrant = handle.lock()
                .tryAcquireAsync(Duration.ZERO)
                .thenCompose(again -> again == null
                        ? CompletableFuture.completedFuture(false)
                        : giveBack(again).thenApply(released -> again.token() == handle.token()));
        try {
            return awaitWhileConnected(isSameGrant) && join(isSameGrant) && handle.isHeld();
        } catch (LeaseLostException | SessionLostException | ObjectDeletedException e) {
            return false;
        }
    }

    void release(String key) {
        Hold hold = require(key);
        if (hold.count() > 1) {
            held.put(new Owner(key), hold.plus(-1));
            return;
        }
        held.remove(new Owner(key));
        hold.renewal().stop();
        boolean wasHeld = hold.handle().isHeld();
        CompletableFuture<?> release = giveBack(hold.handle());
        try {
            if (awaitWhileConnected(release)) {
                join(release);
            } else if (!wasHeld) {
                throw new ConcurrentModificationException(lost(key));
            }
        } catch (LeaseLostException | SessionLostException | ObjectDeletedException e) {
            throw new ConcurrentModificationException(lost(key), e);
        } catch (CallbackRejectedException e) {
            // The lock is released. Only the callback executor has stopped, as at a shutdown.
        }
    }

    /** Releases a grant. Repeats a refused release each second while the session lasts, because no caller can. */
    private static CompletableFuture<?> giveBack(LockHandle handle) {
        return handle.releaseAsync().whenComplete((nothing, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof ResourceExhaustedException) {
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> {
                    var _ = giveBack(handle);
                });
            }
        });
    }

    /** Extends the lease of the calling thread's hold. If the lease is null, the hold gets its own lease again. */
    void renew(String key, @Nullable Duration lease) {
        Hold hold = require(key);
        Duration next = lease == null ? hold.lease() : lease;
        try {
            if (next != null) {
                if (renews && next.compareTo(Duration.ZERO) > 0) {
                    hold.renewal().keep(next); // first, so that no renewal of a shorter lease follows
                }
                hold.handle().extendLease(next);
                if (hold.lease() == null) {
                    held.put(new Owner(key), new Hold(hold.handle(), next, hold.count(), hold.renewal()));
                }
            } else if (!isConfirmed(hold.handle())) {
                throw new IllegalStateException(lost(key));
            }
        } catch (LeaseLostException | SessionLostException | ObjectDeletedException e) {
            throw new IllegalStateException(lost(key), e);
        }
    }

    LockHandle handle(String key) {
        return require(key).handle();
    }

    private Hold require(String key) {
        Hold hold = held.get(new Owner(key));
        if (hold == null) {
            throw new IllegalMonitorStateException("This thread does not hold the lock '" + key + "'.");
        }
        return hold;
    }

    /** Returns whether the call has ended. Otherwise it continues in the background. */
    private boolean awaitWhileConnected(CompletableFuture<?> call) {
        while (!call.isDone() && client.state() == ConnectionState.CONNECTED) {
            call.handle((result, failure) -> true)
                    .completeOnTimeout(false, CHECK_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        return call.isDone();
    }

    /** Waits for a result, also after an interrupt, and throws the exception that the blocking call would throw. */
    static <T extends @Nullable Object> T join(CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static String lost(String key) {
        return "The lock '" + key + "' is lost, or the cluster does not answer. Another thread may have held it.";
    }
}
