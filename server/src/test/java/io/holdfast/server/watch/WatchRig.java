// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.holdfast.protocol.v1.EntryPut;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.stream.LimitMeters;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.history.HistoryPage;
import io.holdfast.statemachine.history.HistoryState;
import io.holdfast.statemachine.history.WatchFilter;
import io.holdfast.statemachine.store.Key;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Watches of a node whose state, clock and event loop a test controls, all on the thread of the test. */
final class WatchRig implements WatchedNode, AutoCloseable {
    static final Login USER = new Login(7, "app", "", policy -> policy.user(7) != null);

    final LimitMeters meters = new LimitMeters();
    final List<Batch> history = new ArrayList<>();
    final Map<Key, Long> feeds = new HashMap<>();
    final Watches watches;
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final AuditLog audit;

    Policy policy = Policy.OPEN;
    OptionalLong staleness = OptionalLong.of(0);
    long revision = 10;
    long floor;
    Object connection = new Object();
    private long now;

    WatchRig() {
        NodeConfig config =
                Configs.of("watches", Path.of("target", "watches"), 1).node("n1");
        audit = new AuditLog(config, meters);
        watches = new Watches(config, this, audit, meters, MoreExecutors.newDirectExecutorService(), () -> now);
        loop.freezeTime();
        watches.loaded(state());
    }

    /** Returns the feed of a name, or of a prefix if the text ends with a star. */
    static Feed feed(String text) {
        return Feed.newBuilder()
                .setName(text.replace("*", ""))
                .setPrefix(text.endsWith("*"))
                .build();
    }

    HistoryState state() {
        return new HistoryState(revision, Map.copyOf(feeds), floor, 0);
    }

    /** Applies an entry that creates a feed, and returns its revision. */
    long subscribe(String feed) {
        feeds.putIfAbsent(FeedRules.key(feed(feed)), revision + 1);
        return applyOther();
    }

    /** Applies an entry without events, and returns its revision. */
    long applyOther() {
        revision++;
        watches.applied(state(), List.of());
        return revision;
    }

    /** Returns an event with the next revision. */
    WatchEvent event(String name, String key, int bytes) {
        return WatchEvent.newBuilder()
                .setRevision(++revision)
                .setName(name)
                .setPut(EntryPut.newBuilder().setKey(Requests.text(key)).setValue(Requests.binary(new byte[bytes])))
                .build();
    }

    /** Applies an entry with one event, and returns the event. */
    WatchEvent put(String name, int bytes) {
        WatchEvent event = event(name, "key", bytes);
        apply(List.of(Batch.of(List.of(event))));
        return event;
    }

    void apply(List<Batch> batches) {
        history.addAll(batches);
        watches.applied(state(), batches);
    }

    FakeWatch open() {
        FakeWatch watch = new FakeWatch();
        watch.listener = watches.open(watch, USER, connection, loop.eventLoop());
        return watch;
    }

    FakeWatch watch(String feed, long after) {
        return watch(StartWatch.newBuilder().setFeed(feed(feed)).setAfter(after));
    }

    FakeWatch watch(StartWatch.Builder start) {
        FakeWatch watch = open();
        watch.through = start.getAfter();
        watch.listener.onMessage(WatchRequest.newBuilder().setStart(start).build());
        run();
        return watch;
    }

    /** Runs the loop until it has nothing to do at this time. */
    void run() {
        do {
            loop.runPendingTasks();
        } while (loop.hasPendingTasks() || loop.runScheduledPendingTasks() == 0);
    }

    /** Runs the loop while a client reads, until the node sends it nothing more. */
    FakeWatch drain(FakeWatch watch) {
        do {
            run();
        } while (watch.read());
        return watch;
    }

    void ticks(int count) {
        for (int i = 0; i < count; i++) {
            now += TimeUnit.MILLISECONDS.toNanos(WatchLoop.TICK_MILLIS);
            loop.advanceTimeBy(WatchLoop.TICK_MILLIS, TimeUnit.MILLISECONDS);
            run();
        }
    }

    @Override
    public String cluster() {
        return "own";
    }

    @Override
    public Policy policy() {
        return policy;
    }

    @Override
    public OptionalLong stalenessNanos() {
        return staleness;
    }

    @Override
    public Optional<HistoryPage> history(Feed feed, long after, int maxBytes) {
        List<Batch> page = new ArrayList<>();
        long bytes = 0;
        for (Batch batch : history) {
            Batch part = new WatchFilter(feed, "").select(batch, after);
            if (part != null) {
                page.add(part);
                bytes += part.encoded().size();
            }
            if (bytes >= maxBytes) {
                return Optional.of(new HistoryPage(page, batch.revision(), null));
            }
        }
        return Optional.of(new HistoryPage(page, revision, null));
    }

    @Override
    public void close() {
        watches.close();
        audit.close();
    }
}
