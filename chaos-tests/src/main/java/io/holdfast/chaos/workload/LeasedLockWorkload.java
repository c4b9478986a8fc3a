// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedRLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Acquires locks with short leases, and leaves many of the holds to their leases. */
final class LeasedLockWorkload implements Workload {
    static final Duration LEASE = Duration.ofMillis(150);

    private final OpenObjects<SharedRLock> named = new OpenObjects<>(HoldfastClient::rlock);
    private final OpenObjects<SharedRLock> keys =
            new OpenObjects<>((client, name) -> client.locks(name).get("key"));

    @Override
    public String description() {
        return "Acquires a lock or a key with a lease, changes the lease, and often lets it end.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire", "held");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedRLock> lock = worker.oneIn(2) ? named.get(worker, "named") : keys.get(worker, "table");
        long owner = -worker.program().unique(); // the last hold of this worker may not have ended
        Optional<LockHandle> granted = lock.attempt(
                "acquire",
                mutex -> worker.interruptibly(
                        () -> Optional.of(mutex.ownedBy(owner).withLease(LEASE).acquire())),
                LEASE.toMillis());
        if (granted.isEmpty()) {
            return;
        }
        LockHandle handle = granted.get();
        lock.confirm(handle::isHeld);
        worker.hold();
        if (worker.oneIn(3)) {
            Duration other = Duration.ofMillis(1L + worker.choose(200));
            lock.run("extend", mutex -> handle.extendLease(other), other.toMillis());
        }
        lock.confirm(handle::isHeld);
        if (worker.oneIn(2)) {
            lock.run("release", mutex -> handle.release());
        }
        while (handle.isHeld() && !worker.program().isStopping()) {
            Await.pause(10);
            lock.confirm(handle::isHeld);
        }
    }
}
