// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.CompactedException;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.Watch;
import io.holdfast.contract.SharedCluster;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests watches and caches against a cluster. */
@Timeout(120)
class WatchesTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final String name = shared.name();
    private final SharedDict<String, Long> dict = shared.client().dict(name, String.class, Long.class);
    private final SharedDict<Object, Object> other = shared.other().dict(name);

    private static List<String> text(ChangeBatch<?, ?> batch) {
        return batch.changes().stream()
                .map(change -> change.type() + " " + change.key() + "=" + change.value())
                .toList();
    }

    @Test
    void watchOfAKeyPrefix_getsEachCommandAsABatch_untilTheDeletion() throws Exception {
        try (Watch<String, Long> watch = dict.changes("a").watch()) {
            other.update(Map.of("a1", 1L, "a2", 1L, "b", 1L));
            other.put("b", 2L);
            other.put("a1", 3L, Duration.ofMillis(1));

            assertThat(text(watch.take())).containsExactlyInAnyOrder("PUT a1=1", "PUT a2=1");
            assertThat(text(watch.take())).containsExactly("PUT a1=3");
            assertThat(watch.take()).extracting(Change::cause).containsExactly(Change.Cause.EXPIRY);
            other.clear();
            shared.other().delete(name);
            assertThat(watch.iterator())
                    .toIterable()
                    .flatMap(WatchesTest::text)
                    .containsExactly("CLEARED null=null", "DELETED null=null");
            assertThatThrownBy(watch::take).isInstanceOf(ObjectDeletedException.class);
        }
        assertThatThrownBy(dict.changes()::watch).isInstanceOf(ObjectDeletedException.class);
        assertThatThrownBy(dict.changes().watchAsync()::join).hasCauseInstanceOf(ObjectDeletedException.class);
    }

    @Test
    void watch_continuesABaseline_andAStoredRevisionInAnotherClient() throws Exception {
        dict.put("k", 1L);
        Baseline<Map<String, Long>> start = dict.baseline();
        dict.put("k", 2L);
        dict.put("k", 3L);
        long stored;
        try (Watch<String, Long> watch = dict.changes().after(start.revision()).watch()) {
            assertThat(start.state()).isEqualTo(Map.of("k", 1L));
            assertThat(text(watch.take())).containsExactly("PUT k=2");
            stored = watch.revision();
        }
        try (Watch<Object, Object> watch = other.changes().after(stored).watch()) {
            assertThat(text(watch.take())).containsExactly("PUT k=3");
        }
        assertThatThrownBy(dict.changes().after(0)::watch).isInstanceOf(CompactedException.class);
        assertThatThrownBy(dict.changes().after(Long.MAX_VALUE)::watch).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void watchOfANamePrefix_hasAllKinds() throws Exception {
        HoldfastClient client = shared.client();
        SharedValue<Long> value = client.value(name + "/value", Typecode.INT64, 1L);
        var names = client.baselineUnder(name + "/");
        try (Watch<Object, Object> watch =
                        client.changesUnder(name + "/").after(names.revision()).watch();
                Watch<Void, Long> typed =
                        value.changes().after(value.baseline().revision()).watch()) {
            value.set(2L);
            LockHandle held = client.lock(name + "/lock").acquire();
            held.close();

            assertThat(names.state()).hasSize(1);
            assertThat(text(typed.take())).containsExactly("SET null=2");
            assertThat(text(watch.take())).containsExactly("SET null=2");
            assertThat(text(watch.take())).containsExactly("CREATED null=null");
            assertThat(watch.take()).extracting(Change::token).containsExactly(held.token());
            assertThat(text(watch.take())).containsExactly("RELEASED null=null");
        }
    }

    @Test
    void cache_seesOwnWritesAtOnce_andOthersAfterSync() {
        try (CachedDict<String, Long> cache = dict.cached()) {
            SharedDict<String, Long> second = shared.client().dict(name, String.class, Long.class);
            for (long i = 0; i < 20; i++) {
                second.putAsync("k", i).join();
                assertThat(cache.get("k")).isEqualTo(i);
            }
            for (long i = 20; i < 40; i++) {
                shared.client()
                        .transaction()
                        .when(second.step().get("k").isLessThan(30L))
                        .then(second.step().put("k", i), second.step().remove("absent"))
                        .otherwise(second.step().put("k", i))
                        .commit();
                assertThat(cache.get("k")).isEqualTo(i);
            }
            dict.remove("absent"); // causes no event
            assertThat(cache.get("absent")).isNull();
            other.put("bad", "text");
            other.put("o", 1L);
            cache.sync();

            assertThat(cache.keySet()).containsExactly("k", "bad", "o");
            assertThat(cache.get("o")).isEqualTo(1L);
            assertThatThrownBy(() -> cache.get("bad")).isInstanceOf(DecodingException.class);
            shared.client().delete(name);
            assertThatThrownBy(() -> cache.get("k")).isInstanceOf(ObjectDeletedException.class);
        }
    }

    @Test
    @SuppressWarnings("ThreadPriorityCheck") // the loop leaves a small machine to the writes
    void cache_neverShowsAPartOfACommand() {
        other.update(Map.of("a", 0L, "b", 0L));
        try (CachedDict<String, Long> cache = dict.cached()) {
            CompletableFuture<?> writes = null;
            for (long i = 1; i <= 500; i++) {
                writes = other.updateAsync(Map.of("a", i, "b", i));
            }
            for (long a = 0; a < 500; ) {
                a = cache.get("a");
                long b = cache.get("b");
                assertThat(b).isGreaterThanOrEqualTo(a).isLessThanOrEqualTo(cache.get("a"));
                assertThat(cache.values().stream().distinct()).hasSize(1);
                Thread.onSpinWait();
            }
            writes.join();
        }
    }

    @Test
    void cacheListener_getsOldAndNewValues_andTheEndAboveTheLimit() throws Exception {
        dict.put("k", 1L);
        assertThatThrownBy(() -> dict.cached(CacheOptions.DEFAULT.maxBytes(10)))
                .isInstanceOf(ResourceExhaustedException.class);
        try (CachedDict<String, Long> cache = dict.cached(CacheOptions.DEFAULT.maxBytes(1_000))) {
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();
            cache.addListener(change -> seen.add(change.cause() + " " + change.oldValue() + ">" + change.newValue()));
            other.put("k", 2L);
            other.clear();
            other.put("large", "x".repeat(1_000));

            assertThat(List.of(seen.take(), seen.take(), seen.take()))
                    .containsExactly("INITIAL null>1", "COMMAND 1>2", "COMMAND 2>null");
            assertThatThrownBy(cache::sync).isInstanceOf(ResourceExhaustedException.class);
        }
    }

    @Test
    void cacheOfASortedDict_hasItsOrder() {
        SharedDict<String, Long> sorted = shared.client().sortedDict(shared.name(), Long.class);
        sorted.put("b", 1L);
        try (CachedDict<String, Long> cache = sorted.cached()) {
            sorted.put("aa", 1L);
            assertThat(cache.keySet()).containsExactly("aa", "b");
        }
    }

    @Test
    @Tag("nightly")
    void watchAndCache_missAndRepeatNothing_inAFailover() throws Exception {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.start(3)) {
            SharedDict<String, Long> own = cluster.connect().dict("d", String.class, Long.class);
            try (Watch<String, Long> watch = own.changes().watch();
                    CachedDict<String, Long> cache = own.cached()) {
                for (long i = 0; i < 100; i++) {
                    CompletableFuture<Long> put = own.putAsync("k", i);
                    if (i == 50) {
                        cluster.stopNode(cluster.leader());
                    }
                    put.join();
                    assertThat(cache.get("k")).isEqualTo(i);
                }
                for (long i = 0; i < 100; i++) {
                    assertThat(text(watch.take())).containsExactly("PUT k=" + i);
                }
            }
        }
    }
}
