// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scenario;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.fault.Evidence;
import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Pause of all nodes, like that of a suspended host, until a client that holds a lock has lost its session. The nodes
 * still have that session then, with a full TTL. The client must get its lock back as soon as the cluster answers.
 */
record OutlastSessionFault(Duration ttl, Duration requestedDuration, Duration limit) implements Fault {

    @Override
    public String description() {
        return "Suspends all nodes until the holder of a lock has lost its session. It must get the lock back.";
    }

    @Override
    public Evidence inject(Testbed bed) throws InterruptedException {
        try (HoldfastClient client =
                ClusterClients.builder(bed.clients().addresses()).ttl(ttl).connect()) {
            SharedLock lock = client.lock(bed.prefix() + "outlasted");
            LockHandle held = lock.acquire();
            bed.nodes().pause(bed.nodes().all());
            Await.pause(requestedDuration.toMillis());
            Await.until(
                    Duration.ofMinutes(1), () -> client.state() == ConnectionState.LOST, "a client keeps its session");

            var again = lock.tryAcquireAsync(Duration.ZERO);
            CompletableFuture<Long> answeredAt = again.thenApply(handle -> System.nanoTime());
            long resumed = System.nanoTime();
            bed.restore();
            long millis = TimeUnit.NANOSECONDS.toMillis(answeredAt.join() - resumed);
            LockHandle handle = again.join();
            if (handle == null || held.isHeld()) {
                bed.recorder().note(RunKeys.ERROR, "lock", "The client's lost session has the lock.");
                return new Evidence(true, "the client did not get its lock again");
            }
            handle.release();
            String text = "the client held its lock again after " + millis + " ms";
            if (millis > limit.toMillis()) {
                bed.recorder().note(RunKeys.STALL, "late", text + "; the limit is " + limit.toMillis() + " ms");
            }
            return new Evidence(true, text);
        }
    }
}
