// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.inspect.WaiterList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.object.Guard;
import io.holdfast.client.value.SharedValue;
import java.util.List;
import java.util.Optional;

/** Base of the workloads that acquire one lock, and update a register that the lock guards. */
abstract class MutexWorkload implements Workload {

    private final OpenObjects<SharedMutex> locks = new OpenObjects<>(this::open);
    private final OpenObjects<SharedValue<Long>> registers = CounterWorkload.counters();

    abstract SharedMutex open(HoldfastClient client, String name);

    /** Makes further calls while the worker holds the lock, which it requested in that session. */
    void whileHeld(Recorded<SharedMutex> lock, LockHandle handle, long session) {}

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire", "held", "write");
    }

    @Override
    public final void step(Worker worker) {
        Recorded<SharedMutex> lock = locks.get(worker, "mutex");
        Recorded<SharedValue<Long>> register =
                new Recorded<>(registers.get(worker, "register").object(), lock.key(), worker.recorder());
        long session = worker.client().sessionId();
        Optional<LockHandle> granted = lock.attempt(
                "acquire",
                mutex -> worker.interruptibly(() ->
                        Optional.ofNullable(worker.oneIn(2) ? mutex.acquire() : mutex.tryAcquire(worker.timeout()))));
        if (granted.isEmpty()) {
            lock.call("claims", mutex -> isClaimed(mutex.inspect(), session));
            return;
        }
        LockHandle handle = granted.get();
        Guard guard = handle.guard(); // only the cluster checks a guard, whereas the client also checks a handle
        try {
            lock.confirm(handle::isHeld);
            whileHeld(lock, handle, session);
            long next = register.call("read", SharedValue::get) + 1;
            worker.hold();
            lock.confirm(handle::isHeld);
            register.run("write", value -> value.guardedBy(guard).set(next), guard.token(), next);
            lock.confirm(handle::isHeld);
        } finally {
            lock.run("release", mutex -> handle.release(), guard.token());
        }
        if (worker.oneIn(10)) {
            register.run("late-write", value -> value.guardedBy(guard).set(0L), guard.token());
        }
    }

    private static boolean isClaimed(LockInfo lock, long session) {
        OwnerInfo holder = lock.holder();
        return (holder != null && holder.session() == session) || isWaiting(lock.waiters(), session);
    }

    static boolean isWaiting(WaiterList waiters, long session) {
        return waiters.first().stream().anyMatch(waiter -> waiter.owner().session() == session);
    }
}
