// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.bounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many clients send as many calls at once as the limits allow. They and a bystander keep their sessions. */
@Tag("nightly")
@Timeout(600)
class BurstsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int CLIENTS = 25;
    private static final int EACH = 4_000;

    private final DefaultCluster cluster = DefaultCluster.start();
    private final HoldfastClient observer = cluster.connect();
    private final List<HoldfastClient> clients =
            Stream.generate(cluster::connect).limit(CLIENTS).toList();
    private final List<Long> sessions = sessions();

    @AfterEach
    void close() {
        clients.forEach(HoldfastClient::close);
        observer.close();
        cluster.close();
    }

    @Test
    void waits_allBegin_andEndWithTheirSessions() throws InterruptedException {
        SharedLock lock = observer.lock("lock");
        lock.acquire();

        List<CompletableFuture<?>> waits = burst(EACH, client -> client.lock("lock")::acquireAsync);

        awaitWaiting(lock, waits);
        requireSessions("waits");
        clients.parallelStream().forEach(HoldfastClient::close);
        Await.until(PATIENCE, () -> lock.getQueueLength() == 0, "waits of closed sessions are left");
        requireBystander("ends of sessions");
    }

    @Test
    void waits_duringAFailover_allBeginOnce() throws InterruptedException {
        SharedLock lock = observer.lock("lock");
        lock.acquire();
        String leader = cluster.processes().leader();

        List<CompletableFuture<?>> waits = burst(EACH, client -> client.lock("lock")::acquireAsync);
        cluster.processes().kill9(leader);

        awaitWaiting(lock, waits);
        cluster.processes().restart(leader);
        cluster.processes().awaitReady(leader);
        requireSessions("failover");
    }

    @Test
    void timeouts_thatAreDueAtOnce_allEnd() {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();

        List<CompletableFuture<?>> waits = burst(EACH, client -> {
            SharedEvent event = client.event("never");
            return () -> event.awaitAsync(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
        });

        assertThat(results(waits)).allMatch(Boolean.FALSE::equals);
        requireSessions("timeouts");
    }

    @Test
    void commands_largeValuesAndLargeReads_allComplete() {
        List<CompletableFuture<?>> adds = burst(EACH, client -> {
            SharedValue<Long> counter = client.value("counter", Typecode.INT64, 0L);
            return () -> counter.addAndGetAsync(1L);
        });
        results(adds);
        assertThat(observer.value("counter", Typecode.INT64, 0L).get()).isEqualTo((long) CLIENTS * EACH);
        requireSessions("commands");

        byte[] large = new byte[200_000];
        results(burst(20, client -> {
            SharedDict<Long, byte[]> dict = client.dict("large", Long.class, byte[].class);
            return () -> dict.putAsync(0L, large).thenApply(old -> true);
        }));
        requireSessions("large values");

        List<CompletableFuture<?>> reads = burst(100, client -> {
            SharedDict<Long, byte[]> dict = client.dict("large", Long.class, byte[].class);
            return () -> dict.getAsync(0L).thenApply(value -> value.length);
        });
        assertThat(results(reads)).allMatch(length -> length.equals(large.length));
        requireSessions("large reads");
    }

    /** Lets each client open its object, and then make that many calls without waiting. */
    private List<CompletableFuture<?>> burst(int each, Function<HoldfastClient, Supplier<CompletableFuture<?>>> call) {
        cluster.processes().keepFolder(true); // shows why a burst failed
        return clients.stream().map(call).toList().stream()
                .flatMap(ofClient -> Stream.generate(ofClient).limit(each))
                .toList();
    }

    private static List<Object> results(List<CompletableFuture<?>> calls) {
        Await.until(PATIENCE, () -> calls.stream().allMatch(CompletableFuture::isDone), "calls have no result");
        return calls.stream().<Object>map(CompletableFuture::join).toList();
    }

    private static void awaitWaiting(SharedLock lock, List<CompletableFuture<?>> waits) {
        Await.until(
                PATIENCE,
                () -> lock.getQueueLength() == waits.size() || waits.stream().anyMatch(CompletableFuture::isDone),
                "not all waits have begun");
        assertThat(waits.stream().filter(CompletableFuture::isDone).count())
                .as("waits that have failed")
                .isZero();
    }

    private List<Long> sessions() {
        return clients.stream().map(HoldfastClient::sessionId).toList();
    }

    private void requireSessions(String after) {
        requireBystander(after);
        assertThat(sessions()).as("the busy clients keep their sessions").isEqualTo(sessions);
    }

    private void requireBystander(String after) {
        cluster.requireUnharmed();
        System.out.printf(
                "after %s: the longest call of the bystander took %d ms%n",
                after, cluster.bystander().longestCall().toMillis());
    }
}
