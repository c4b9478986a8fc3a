// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.array.SharedArray;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.OtherClusterException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.namespace.SharedNamespace;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the objects of one cluster have no effect in another one with the same ids. */
@Timeout(120)
@Tag("slow")
class OtherClusterTest {
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final int THEIRS = 100;
    private static final int MORE_THAN_A_PAGE = 3_000;

    /** Returns calls that use locks and similar objects, by name. */
    @SuppressWarnings("WaitNotInLoop") // nobody signals
    private static Map<String, ThrowingCallable> usesOfLocks(HoldfastClient client) throws Exception {
        Map<String, ThrowingCallable> uses = new LinkedHashMap<>();
        SharedLock lock = client.lock("lock");
        LockHandle held = lock.acquire();
        SharedValue<Long> guarded = client.value("guarded", Typecode.INT64, 0L).guardedBy(held);
        uses.put("write what the lock guards", () -> guarded.set(7L));
        uses.put("release a lock", held::release);
        uses.put("force the release of a lock", lock::forceRelease);
        uses.put(
                "release a lock that nobody owns",
                client.lock("free", LockOptions.DEFAULT.ownedByNobody()).acquire()::release);
        uses.put("take a lock without a name", client.newLock()::tryLock);

        SharedRLock rlock = client.rlock("rlock");
        SharedCondition condition = rlock.newCondition();
        rlock.lock();
        uses.put("signal a condition", condition::signalAll);
        uses.put("wait for a condition", () -> condition.await(SHORT));
        uses.put("unlock an RLock", rlock::unlock);
        uses.put("lock an RLock", client.newRLock()::lock);

        SharedSemaphore semaphore = client.semaphore("semaphore", 3);
        semaphore.acquire();
        uses.put("return a permit", semaphore::release);
        uses.put("take a permit", semaphore::tryAcquire);
        SharedBarrier barrier = client.barrier("barrier", 2);
        uses.put("arrive at a barrier", () -> barrier.await(SHORT));
        SharedEvent event = client.event("event");
        uses.put("set an event", event::set);
        uses.put("wait for an event", () -> event.await(SHORT));
        SharedLatch latch = client.latch("latch", 2);
        uses.put("count a latch down", latch::countDown);
        uses.put("wait for a latch", () -> latch.await(SHORT));
        return uses;
    }

    /** Returns calls that use objects with values, by name. */
    private static Map<String, ThrowingCallable> usesOfContainers(HoldfastClient client) throws Exception {
        Map<String, ThrowingCallable> uses = new LinkedHashMap<>();
        SharedDict<String, Object> dict = client.dict("dict");
        dict.put("inner", client.newDict());
        @SuppressWarnings("unchecked")
        SharedDict<String, String> inner = (SharedDict<String, String>) dict.get("inner");
        uses.put("write to a dict", () -> dict.put("k", "survivor"));
        uses.put("write to a dict that was read from a dict", () -> inner.put("k", "survivor"));
        uses.put("write without waiting", () -> dict.putAsync("k", "survivor").join());
        uses.put("read a dict as of one instant", dict::copy);

        SharedList<String> list = client.list("list", String.class);
        list.addAll(Collections.nCopies(MORE_THAN_A_PAGE, "x"));
        uses.put("write to a list", () -> list.add("survivor"));
        Iterator<String> iterator = list.iterator();
        iterator.next();
        uses.put("iterate on", () -> iterator.forEachRemaining(element -> {}));

        SharedQueue<String> queue = client.queue("queue", String.class);
        queue.put("item");
        Delivery<String> delivery = queue.receive();
        uses.put("acknowledge a delivery", delivery::ack);
        uses.put("put into a queue", () -> queue.put("survivor"));
        uses.put("take from a queue", queue::take);

        SharedNamespace namespace = client.newNamespace();
        uses.put("set an attribute", () -> namespace.set("k", "survivor"));
        SharedArray<Long> array = client.newArray(Typecode.INT64, 3);
        uses.put("set a cell", () -> array.set(0, 7L));
        SharedValue<Long> value = client.newValue(Typecode.INT64, 0L);
        uses.put("set a value", () -> value.set(7L));
        uses.put("read a value of any age", value::getStale);
        uses.put("drop a handle", () -> client.drop(value));
        uses.put("delete a name", () -> client.delete("theirs/1"));
        uses.put("open a name", () -> client.dict("theirs/1"));
        uses.put("list names", () -> client.objects(""));
        return uses;
    }

    private static void formAnew(HoldfastTestCluster cluster) throws IOException {
        cluster.stopNode(1);
        Path data = cluster.folder().resolve("n1");
        try (Stream<Path> paths = Files.walk(data)) {
            for (Path each : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
        cluster.restartNode(1);
    }

    /**
     * Checks that a call fails because of the other cluster. A call that returns or fails for another reason may have
     * reached it.
     */
    private static void requireDead(String use, ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        assertThat(cause)
                .as(use)
                .isInstanceOfAny(
                        OtherClusterException.class, SessionLostException.class, IllegalMonitorStateException.class);
    }

    @Test
    void clusterThatIsFormedAnew_isNotChangedByASurvivor() throws Exception {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.start();
                HoldfastClient survivor = cluster.connect()) {
            Map<String, ThrowingCallable> uses = new LinkedHashMap<>(usesOfLocks(survivor));
            uses.putAll(usesOfContainers(survivor));
            KindSample.all().forEach((kind, sample) -> uses.put(kind, sample.callOf(survivor, kind)::run));

            formAnew(cluster);
            HoldfastClient newcomer = cluster.connect();
            List<SharedDict<String, String>> theirs = new ArrayList<>();
            for (int i = 0; i < THEIRS; i++) {
                theirs.add(newcomer.dict("theirs/" + i, String.class, String.class));
            }
            Await.until(() -> survivor.state() == ConnectionState.LOST);

            uses.forEach(OtherClusterTest::requireDead);
            assertThatThrownBy(() -> survivor.event("event").set())
                    .isInstanceOf(OtherClusterException.class)
                    .hasMessageContaining("the cluster " + theirs.get(0).clusterId() + " answers at its addresses");
            assertThat(theirs).allSatisfy(dict -> assertThat(dict.isEmpty()).isTrue());
            assertThat(newcomer.objects("")).hasSize(THEIRS);
        }
    }

    @Test
    void referencesAndGuards_ofAnotherCluster_areRefused() throws Exception {
        try (HoldfastTestCluster first = HoldfastTestCluster.start();
                HoldfastTestCluster second = HoldfastTestCluster.start()) {
            SharedLock lock = first.connect().lock("lock");
            SharedDict<String, Object> dict = second.connect().dict("dict");

            assertThatThrownBy(() -> dict.put("lock", lock))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is in the cluster " + lock.clusterId() + ", not in " + dict.clusterId());
            try (LockHandle held = lock.acquire()) {
                assertThatThrownBy(() -> dict.guardedBy(held)).isInstanceOf(IllegalArgumentException.class);
            }
            assertThat(dict.containsValue(lock)).isFalse();
        }
    }

    @Test
    void addressesOfTwoClusters_leadToTheFirstOneOnly() throws Exception {
        try (HoldfastTestCluster first = HoldfastTestCluster.start();
                HoldfastTestCluster second = HoldfastTestCluster.start();
                HoldfastClient client = first.connect(builder -> builder.ttl(Duration.ofSeconds(2))
                        .addresses(first.connectString() + "," + second.connectString())
                        .connectTimeout(Duration.ofSeconds(1)))) {
            SharedEvent event = client.event("event");
            boolean isOfFirst =
                    event.clusterId().equals(first.connect().event("event").clusterId());
            HoldfastTestCluster mine = isOfFirst ? first : second;

            mine.stopNode(1);
            Await.until(() -> client.sessionId() == 0);

            assertThatThrownBy(event::set)
                    .isInstanceOf(OtherClusterException.class)
                    .hasMessageContaining(mine.connectString() + ": connection refused")
                    .hasMessageContaining(": a node of another cluster answers");

            mine.restartNode(1);
            Await.until(() -> client.state() == ConnectionState.CONNECTED);
            event.set();
            assertThat(event.isSet()).isTrue();
        }
    }
}
