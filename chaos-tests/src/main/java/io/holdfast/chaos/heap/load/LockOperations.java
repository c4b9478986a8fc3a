// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Locks, and the operations that RLocks share with them. */
final class LockOperations {
    static final WaitKind WAIT = new WaitKind(
            "LOCK",
            (holder, name) -> holder.lock(name).acquire(),
            (client, name) -> {
                SharedLock lock = client.lock(name);
                return number -> lock.acquireAsync();
            },
            (client, name) -> client.lock(name).getQueueLength(),
            HoldfastClient::delete);

    private static final Duration LEASE = Duration.ofHours(1);

    private LockOperations() {}

    static KindOperations all() {
        return mutex(new KindOperations("lock", WAIT), LockOperations::anyLock)
                .with(
                        "locked",
                        context -> context.client().lock(context.name("lock")).locked());
    }

    static SharedMutex anyLock(OperationContext context) {
        return context.open(context.name("lock"), context.client()::lock);
    }

    static SharedRLock anyRLock(OperationContext context) {
        return context.open(context.name("rlock"), context.client()::rlock);
    }

    static KindOperations mutex(KindOperations kind, Function<OperationContext, SharedMutex> any) {
        return taking(kind, any)
                .with("isLocked", context -> any.apply(context).isLocked())
                .with("hasQueuedThreads", context -> any.apply(context).hasQueuedThreads())
                .with("getQueueLength", context -> any.apply(context).getQueueLength())
                .with("inspect", context -> any.apply(context).inspect())
                .with("forceRelease", context -> any.apply(context).forceRelease())
                .with("withLease", context -> leased(context, any.apply(context)))
                .with("step", context -> inSteps(context, any.apply(context)))
                .with("extendLease", context -> {
                    SharedMutex lock = any.apply(context);
                    if (lock.tryLock()) {
                        lock.extendLease(LEASE);
                        lock.unlock();
                    }
                })
                .with("newCondition", context -> {
                    var condition = any.apply(context).newCondition();
                    context.client().drop(condition);
                })
                .with("condition", context -> {
                    SharedMutex lock = any.apply(context);
                    lock.condition(lock.name() + "/condition");
                });
    }

    private static KindOperations taking(KindOperations kind, Function<OperationContext, SharedMutex> any) {
        return kind.with("acquire", context -> {
                    SharedMutex lock = any.apply(context);
                    heldFor(context, context.coin() ? lock.acquire() : context.finish(lock.acquireAsync()));
                })
                .with("tryAcquire", context -> {
                    SharedMutex lock = any.apply(context);
                    heldFor(context, context.finish(lock.tryAcquireAsync(context.patience())));
                })
                .with("lock", context -> {
                    SharedMutex lock = any.apply(context);
                    lock.lock();
                    try {
                        context.hold();
                    } finally {
                        lock.unlock();
                    }
                })
                .with("lockInterruptibly", context -> {
                    SharedMutex lock = any.apply(context);
                    lock.lockInterruptibly();
                    lock.unlock();
                })
                .with("tryLock", context -> {
                    SharedMutex lock = any.apply(context);
                    boolean locked = context.coin()
                            ? lock.tryLock()
                            : lock.tryLock(context.patience().toMillis(), TimeUnit.MILLISECONDS);
                    if (locked) {
                        lock.unlock();
                    }
                })
                .with("unlock", context -> {
                    SharedMutex lock = any.apply(context);
                    if (lock.tryLock()) {
                        context.hold();
                        lock.unlock();
                    }
                });
    }

    /** Acquires the lock with one transaction, and releases it with another. */
    static void inSteps(OperationContext context, SharedMutex lock) throws Exception {
        LockGroup held = context.client().tryLockAll(List.of(lock));
        if (held != null) {
            try (held) {
                context.hold();
                context.client()
                        .transaction()
                        .then(held.handle(lock).releaseStep())
                        .commit();
            }
        }
    }

    static void leased(OperationContext context, SharedMutex lock) throws Exception {
        heldFor(context, lock.withLease(LEASE).tryAcquire(context.patience()));
    }

    static void heldFor(OperationContext context, @Nullable LockHandle held) throws Exception {
        if (held != null) {
            context.hold();
            if (context.coin()) {
                held.release();
            } else {
                context.finish(held.releaseAsync());
            }
        }
    }
}
