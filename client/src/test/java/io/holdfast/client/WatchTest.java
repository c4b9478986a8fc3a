// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.EntryChange;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.ServerFaultException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.Watch;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.EventBatch;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.protocol.v1.WatchResponse;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests watches and caches against nodes that send what the test tells them to. */
@Timeout(60)
class WatchTest {
    private final FakeCluster cluster = new FakeCluster(2);
    private final HoldfastClient client = cluster.client().connect();

    @AfterEach
    void close() {
        try (cluster) {
            client.close();
        }
    }

    /** Returns a response with one batch for each revision. */
    private static WatchResponse events(long... revisions) {
        WatchResponse.Builder response = WatchResponse.newBuilder();
        for (long revision : revisions) {
            response.setThrough(revision)
                    .addBatches(EventBatch.newBuilder()
                            .addEvents(WatchEvent.newBuilder()
                                    .setRevision(revision)
                                    .setFlag(true)));
        }
        return response.build();
    }

    private static WatchResponse fragment(ByteString bytes, boolean more) {
        return WatchResponse.newBuilder().setFragment(bytes).setMore(more).build();
    }

    @Test
    void brokenCall_resumesAfterTheLastCompleteResponse() throws Exception {
        Watch<Object, Object> watch = client.changes("a").watch();
        ByteString large = events(1002, 1003).toByteString();
        FakeWatches.Call first = cluster.watchCalls.take();
        first.out().onNext(events(1001));
        first.out().onNext(fragment(large.substring(0, 9), true));
        assertThat(watch.take().revision()).isEqualTo(1001);
        first.out().onError(Status.UNAVAILABLE.asRuntimeException());

        FakeWatches.Call second = cluster.watchCalls.take();
        second.out().onNext(fragment(large.substring(0, 5), true));
        second.out().onNext(fragment(large.substring(5), false));
        second.out().onNext(events(1003));

        assertThat(second.start().getAfter()).isEqualTo(1001);
        assertThat(List.of(watch.take().revision(), watch.take().revision())).containsExactly(1002L, 1003L);
        assertThatThrownBy(watch::take).as("repeated event").isInstanceOf(ServerFaultException.class);
    }

    @Test
    @Tag("slow")
    void silentNode_isLeft() throws Exception {
        client.changes("a").watch();

        assertThat(cluster.watchCalls.take().node()).isZero();
        assertThat(cluster.watchCalls.take().node()).isOne();
    }

    @Test
    @Tag("slow")
    void frozenNodes_getNoMoreTimeThanTheFirstSilentOne() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (FakeCluster one = new FakeCluster(1);
                ServerSocket frozen = new ServerSocket(0, 0, loopback);
                ServerSocket second = new ServerSocket(0, 0, loopback);
                HoldfastClient other = HoldfastClient.connect(one.address(0) + ",127.0.0.1:" + frozen.getLocalPort()
                        + ",127.0.0.1:" + second.getLocalPort())) {
            other.changes("a").watch();
            one.watchCalls.take();

            // Times that double would add up to 21 s.
            assertThat(one.watchCalls.poll(20, TimeUnit.SECONDS)).isNotNull();
        }
    }

    @Test
    void failedNodeAndFullNode_endANewWatch() throws Exception {
        Watch<Object, Object> watch = client.changes("a").watch();
        cluster.watchCalls.take().out().onError(Status.UNAVAILABLE.asRuntimeException());
        cluster.watchCalls.take().out().onNext(full());

        assertThatThrownBy(watch::take).isInstanceOf(ResourceExhaustedException.class);
    }

    @Test
    void failedNodeAndFullNode_letARunningWatchWait() throws Exception {
        Watch<Object, Object> watch = client.changes("a").watch();
        FakeWatches.Call first = cluster.watchCalls.take();
        first.out().onNext(events(1001));
        assertThat(watch.take().revision()).isEqualTo(1001);
        FakeWatches.Call call = first;
        while (call.node() == first.node()) {
            call.out().onError(Status.UNAVAILABLE.asRuntimeException());
            call = cluster.watchCalls.take();
        }
        call.out().onNext(full());

        cluster.watchCalls.take().out().onNext(events(1002));
        assertThat(watch.take().revision()).isEqualTo(1002);
    }

    private static WatchResponse full() {
        return WatchResponse.newBuilder()
                .setEnded(Refusal.newBuilder().setCode(RefusalCode.RESOURCE_EXHAUSTED))
                .build();
    }

    @Test
    void feed_isRenewedInTheNextSession() throws Exception {
        Watch<Object, Object> watch = client.changes("a").watch();
        FakeWatches.Call call = cluster.watchCalls.take();
        cluster.expireSessions();
        cluster.received.clear();

        cluster.await(() -> List.copyOf(cluster.received).stream().anyMatch(Command::hasSubscribe));
        call.out().onNext(events(1001));
        assertThat(watch.take().revision()).isEqualTo(1001);
    }

    @Test
    void baselineAndCache_ofAGuardedView_outliveTheSessionOfItsLock() throws Exception {
        SharedDict<String, Long> guarded = client.dict("d", String.class, Long.class)
                .guardedBy(client.lock("lock").acquire());
        guarded.put("k", 1L);
        cluster.expireSessions();
        assertThatThrownBy(() -> guarded.put("k", 2L)).isInstanceOf(SessionLostException.class);

        assertThat(guarded.baseline().state()).containsOnlyKeys("k");
        assertThat(guarded.cached().get("k")).isEqualTo(1L);
    }

    @Test
    void slowConsumer_stopsItsCall_andThenGetsEveryBatch() throws Exception {
        Watch<Object, Object> watch = client.changes("a").watch();
        var out = (ServerCallStreamObserver<WatchResponse>)
                cluster.watchCalls.take().out();
        for (long revision = 1001; revision <= 1020; revision++) {
            WatchResponse.Builder large = events(revision).toBuilder();
            large.getBatchesBuilder(0).getEventsBuilder(0).setName("n".repeat(100_000));
            out.onNext(large.build());
        }
        assertThat(watch.take().revision()).isEqualTo(1001);
        client.changes("b").watch();
        assertThat(cluster.watchCalls.take().start().getFeed().getName()).isEqualTo("b");
        assertThat(out.isReady()).as("the node may send more").isFalse();

        for (long revision = 1002; revision <= 1020; revision++) {
            assertThat(watch.take().revision()).isEqualTo(revision);
        }
    }

    @Test
    void slowCacheListener_delaysNoRead_andGetsTheLastValue() throws Exception {
        CachedDict<String, String> cache =
                client.dict("d", String.class, String.class).cached();
        CompletableFuture<Void> release = new CompletableFuture<>();
        BlockingQueue<EntryChange<String, String>> seen = new LinkedBlockingQueue<>();
        cache.addListener(change -> {
            release.join();
            seen.add(change);
        });
        CountDownLatch arrived = new CountDownLatch(1);
        cache.addListener(change -> {
            if (change.revision() == 1012) {
                arrived.countDown();
            }
        });
        FakeWatches.Call call = cluster.watchCalls.take();
        String padding = "x".repeat(500_000);
        try {
            for (long revision = 1001; revision <= 1012; revision++) {
                WatchResponse.Builder put = events(revision).toBuilder();
                put.getBatchesBuilder(0)
                        .getEventsBuilder(0)
                        .getPutBuilder()
                        .setKey(Value.newBuilder().setText("k"))
                        .setValue(Value.newBuilder().setText(revision + padding));
                call.out().onNext(put.build());
            }
            arrived.await();
            assertThat(cache.get("k")).startsWith("1012");
        } finally {
            release.complete(null);
        }

        String last = null;
        EntryChange<String, String> change;
        do {
            change = seen.take();
            assertThat(Objects.equals(change.oldValue(), last)).as("no gap").isTrue();
            last = change.newValue();
        } while (change.revision() < 1012);
        assertThat(change.cause()).isEqualTo(EntryChange.Cause.RELOADED);
        assertThat(last).startsWith("1012");
    }

    @Test
    void blockedListeners_delayNoOtherWatchAndNoCall() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        CountDownLatch entered = new CountDownLatch(10);
        try {
            WatchHandle last = null;
            for (int i = 0; i < 10; i++) {
                last = client.changes("a").listen(batch -> {
                    entered.countDown();
                    release.join();
                });
                cluster.watchCalls.take().out().onNext(events(1001));
            }
            entered.await();

            assertThat(client.dict("d").putAsync("k", 1L).get()).isNull();
            assertThat(last.revision()).as("position while the listener runs").isLessThan(1001);
        } finally {
            release.complete(null);
        }
    }

    @Test
    void publisher_followsDemand_andReportsTheEndWithoutDemand() throws Exception {
        BlockingQueue<Object> signals = new LinkedBlockingQueue<>();
        client.changes("a").publisher().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                signals.add(subscription);
            }

            @Override
            public void onNext(ChangeBatch<Object, Object> batch) {
                signals.add(batch.revision());
            }

            @Override
            public void onError(Throwable error) {
                signals.add(error);
            }

            @Override
            public void onComplete() {
                signals.add("complete");
            }
        });
        Flow.Subscription subscription = (Flow.Subscription) signals.take();
        cluster.watchCalls.take().out().onNext(events(1001, 1002, 1003));
        subscription.request(2);

        assertThat(List.of(signals.take(), signals.take())).containsExactly(1001L, 1002L);
        client.close();
        assertThat(signals.take()).isInstanceOf(ClientClosedException.class);
    }

    @Test
    void cache_isReadableAfterWritesThatChangedNothing() {
        SharedDict<String, Long> dict = client.dict("d", String.class, Long.class);
        dict.put("k", 1L);
        CachedDict<String, Long> cache = dict.cached(CacheOptions.DEFAULT.timeout(Duration.ZERO));
        SharedDict<String, Long> empty = client.dict("empty", String.class, Long.class);
        CachedDict<String, Long> emptyCache = empty.cached(CacheOptions.DEFAULT.timeout(Duration.ZERO));

        dict.putIfAbsent("k", 2L);
        dict.remove("absent");
        dict.replace("k", 3L, 4L);
        empty.clear();

        assertThat(cache.get("k")).isEqualTo(1L);
        assertThat(emptyCache.size()).isZero();
    }

    @Test
    void cache_waitsForAnOwnWrite_andReloadsAfterACompaction() throws Exception {
        SharedDict<String, Long> dict = client.dict("d", String.class, Long.class);
        dict.put("same", 1L);
        dict.put("gone", 1L);
        CachedDict<String, Long> cache = dict.cached(CacheOptions.DEFAULT.timeout(Duration.ZERO));
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        cache.addListener(change -> seen.add(change.cause() + " " + change.type() + " " + change.key()));
        client.dict("another").put("k", 1L);
        assertThat(cache.get("gone")).isEqualTo(1L);
        dict.remove("gone");
        dict.put("new", 2L);
        assertThatThrownBy(() -> cache.get("gone")).isInstanceOf(ClusterUnavailableException.class);

        Refusal.Builder compacted = Refusal.newBuilder().setCode(RefusalCode.COMPACTED);
        cluster.watchCalls
                .take()
                .out()
                .onNext(WatchResponse.newBuilder().setEnded(compacted).build());

        assertThat(List.of(seen.take(), seen.take(), seen.take(), seen.take()))
                .containsExactly(
                        "INITIAL ADDED same", "INITIAL ADDED gone", "RELOADED REMOVED gone", "RELOADED ADDED new");
        assertThat(cache.keySet()).containsExactly("same", "new");
    }
}
