// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.client.object.Guard;
import io.holdfast.client.value.SharedValue;
import java.util.List;
import java.util.Optional;

/** Contends for both modes of a read/write lock, which guards a register. */
final class ReadWriteLockWorkload implements Workload {

    private final OpenObjects<SharedReadWriteLock> locks = new OpenObjects<>(HoldfastClient::readWriteLock);
    private final OpenObjects<SharedValue<Long>> registers = CounterWorkload.counters();

    @Override
    public String description() {
        return "Acquires a read/write lock in both modes, and makes guarded reads and writes.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire", "held", "write", "unchanged");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedReadWriteLock> lock = locks.get(worker, "lock");
        Recorded<SharedValue<Long>> register =
                new Recorded<>(registers.get(worker, "register").object(), lock.key(), worker.recorder());
        boolean writes = worker.oneIn(3);
        SharedMutex mode = writes ? lock.object().writeLock() : lock.object().readLock();
        Optional<LockHandle> granted = lock.attempt(
                "acquire",
                any -> worker.interruptibly(() ->
                        Optional.ofNullable(worker.oneIn(2) ? mode.acquire() : mode.tryAcquire(worker.timeout()))),
                writes ? 1L : 0L);
        if (granted.isEmpty()) {
            return;
        }
        LockHandle handle = granted.get();
        Guard guard = handle.guard();
        try {
            lock.confirm(handle::isHeld);
            long seen = register.call("read", SharedValue::get);
            worker.hold();
            if (writes) {
                register.run("write", value -> value.guardedBy(guard).set(seen + 1), guard.token(), seen + 1);
            } else {
                register.call("unchanged", value -> value.guardedBy(guard).compareAndSet(seen, seen));
            }
            lock.confirm(handle::isHeld);
        } finally {
            lock.run("release", any -> handle.release(), guard.token());
        }
        if (worker.oneIn(10)) {
            register.run("late-write", value -> value.guardedBy(guard).set(0L), guard.token());
        }
    }
}
