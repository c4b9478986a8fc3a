// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.pauses;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Suspends all nodes (SIGSTOP) until a client that holds a lock has lost its session, and resumes them. The nodes still
 * have that session then, with a full TTL. The client must get its lock back as soon as the cluster answers.
 */
public final class PauseRun {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration PATIENT_TTL = Duration.ofMinutes(5);

    /**
     * Times after one pause, in milliseconds since the nodes were resumed.
     *
     * @param answered the first answer to any of several other clients
     * @param locked the time when the client held its lock again
     */
    public record Return(long answered, long locked) {}

    private final int tries;
    private final Duration ttl;
    private final Duration pause;

    /**
     * Creates a run.
     *
     * @param tries the number of pauses
     * @param ttl the TTL of the client's sessions
     * @param pause the minimum duration of a pause; it also lasts until the client has lost its session
     */
    public PauseRun(int tries, Duration ttl, Duration pause) {
        this.tries = tries;
        this.ttl = ttl;
        this.pause = pause;
    }

    /** Runs it on its own cluster. */
    public List<Return> run() throws InterruptedException {
        List<Return> returns = new ArrayList<>();
        try (ProcessCluster cluster = ProcessCluster.start(3);
                HoldfastClient client = connect(cluster, ttl);
                HoldfastClient one = connect(cluster, PATIENT_TTL);
                HoldfastClient two = connect(cluster, PATIENT_TTL);
                HoldfastClient three = connect(cluster, PATIENT_TTL)) {
            cluster.keepFolder(true); // shows why a run failed
            SharedLock lock = client.lock("lock");
            List<SharedValue<Long>> counters = Stream.of(one, two, three)
                    .map(bystander -> bystander.value("answers", Typecode.INT64, 0L))
                    .toList();
            for (int i = 1; i <= tries; i++) {
                cluster.awaitAllReady();
                Return next = attempt(cluster, client, lock, counters);
                returns.add(next);
                System.out.printf(
                        "pause %d: first answer after %d ms, lock after %d ms%n", i, next.answered(), next.locked());
            }
            cluster.requireEqualHashes();
            cluster.keepFolder(false);
        }
        return returns;
    }

    private static HoldfastClient connect(ProcessCluster cluster, Duration ttl) {
        return HoldfastClient.builder().addresses(cluster.addresses()).ttl(ttl).connect();
    }

    private Return attempt(
            ProcessCluster cluster, HoldfastClient client, SharedLock lock, List<SharedValue<Long>> bystanders)
            throws InterruptedException {
        LockHandle held = lock.acquire();
        cluster.nodes().forEach(cluster::stop);
        Await.pause(pause.toMillis());
        Await.answer(
                PATIENCE,
                () -> client.state() == ConnectionState.LOST ? Optional.of(true) : Optional.empty(),
                () -> "the client's session is " + client.state());
        var again = lock.tryAcquireAsync(Duration.ZERO); // JDK 17 and 25 read different nullness for its type
        CompletableFuture<Long> lockedAt = again.thenApply(handle -> System.nanoTime());
        CompletableFuture<Object> answeredAt = CompletableFuture.anyOf(
                bystanders.stream().map(PauseRun::answerTime).toArray(CompletableFuture<?>[]::new));
        long since = System.nanoTime();
        cluster.nodes().forEach(cluster::cont);

        LockHandle handle = again.join();
        if (handle == null || held.isHeld()) {
            throw new ClusterFaultException("the client's lost session has the lock; logs in " + cluster.folder());
        }
        handle.release();
        return new Return(millis(since, (Long) answeredAt.join()), millis(since, lockedAt.join()));
    }

    private static CompletableFuture<Long> answerTime(SharedValue<Long> bystander) {
        return bystander.addAndGetAsync(1L).thenApply(sum -> System.nanoTime());
    }

    private static long millis(long since, long at) {
        return TimeUnit.NANOSECONDS.toMillis(at - since);
    }
}
