// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.semaphore.SemaphoreInfo;
import io.holdfast.client.semaphore.SharedSemaphore;
import java.util.List;

/** Contends for the permits of one semaphore. */
final class SemaphoreWorkload implements Workload {

    static final int PERMITS = 3;

    private final OpenObjects<SharedSemaphore> semaphores =
            new OpenObjects<>((client, name) -> client.semaphore(name, PERMITS));

    @Override
    public String description() {
        return "Acquires one or two of three permits, with and without a timeout.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire", "held", "release");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedSemaphore> semaphore = semaphores.get(worker, "permits");
        HoldfastClient client = worker.client();
        long session = client.sessionId();
        int permits = 1 + worker.choose(2);
        if (!semaphore.succeeds(
                "acquire",
                object -> worker.interruptibly(() -> acquire(worker, object, permits)),
                (long) permits,
                (long) PERMITS)) {
            semaphore.call("claims", object -> isClaimed(object.inspect(), session));
            return;
        }
        worker.hold();
        semaphore.confirm(
                () -> client.state() == ConnectionState.CONNECTED && session != 0 && client.sessionId() == session);
        semaphore.run("release", object -> object.release(permits), (long) permits);
        if (worker.oneIn(5)) {
            count(semaphore);
        }
    }

    private static boolean acquire(Worker worker, SharedSemaphore semaphore, int permits) throws InterruptedException {
        if (worker.oneIn(2)) {
            return semaphore.tryAcquire(permits, worker.timeout());
        }
        semaphore.acquire(permits);
        return true;
    }

    private static boolean isClaimed(SemaphoreInfo info, long session) {
        return info.holders().stream().anyMatch(holder -> holder.owner().session() == session)
                || MutexWorkload.isWaiting(info.waiters(), session);
    }

    private static void count(Recorded<SharedSemaphore> semaphore) {
        semaphore.call(
                "count",
                object -> {
                    SemaphoreInfo info = object.inspect();
                    return List.of(
                            (long) info.available(),
                            info.holders().stream()
                                    .mapToLong(SemaphoreInfo.Holder::permits)
                                    .sum());
                },
                (long) PERMITS);
    }

    @Override
    public void audit(Worker worker) {
        Recorded<SharedSemaphore> semaphore = semaphores.get(worker, "permits");
        count(semaphore);
        semaphore.run("acquire", object -> object.acquire(PERMITS), (long) PERMITS, (long) PERMITS);
    }
}
