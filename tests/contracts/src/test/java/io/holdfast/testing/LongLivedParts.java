// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CacheListener;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.EntryChange;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.Leader;
import io.holdfast.client.election.LeaderObserver;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.ChangeListener;
import io.holdfast.client.watch.WatchHandle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A watch, a cache, a candidacy, an observer and a registration of one client, with the calls of their listeners. */
final class LongLivedParts implements AutoCloseable {
    final HoldfastClient client;
    final WatchHandle watch;
    final CachedDict<String, String> cache;
    final Candidacy candidacy;
    final WatchHandle observer;
    final Registration registration;
    final List<String> changes = new CopyOnWriteArrayList<>();
    final List<String> leaders = new CopyOnWriteArrayList<>();
    final List<Throwable> errors = new CopyOnWriteArrayList<>();
    final AtomicInteger losses = new AtomicInteger();
    private final String prefix;

    LongLivedParts(HoldfastClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
        Listener listener = new Listener();
        SharedDict<String, String> dict = client.dict(prefix + "dict");
        registration = dict.register("me", "here");
        registration.lifecycle().onFailure(errors::add);
        watch = dict.changes().listen(listener);
        cache = dict.cached();
        cache.addListener(listener);
        observer = client.election(prefix + "observed").observe(listener);
        candidacy = client.election(prefix + "election").nominate("me", listener);
        until(candidacy::isLeader);
    }

    static void until(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Administrator.PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    List<Lifecycle> lifecycles() {
        return List.of(
                watch.lifecycle(),
                cache.lifecycle(),
                candidacy.lifecycle(),
                observer.lifecycle(),
                registration.lifecycle());
    }

    /** Waits until each part has this cause, and so has reacted to it. */
    void awaitCause(Class<? extends Throwable> type) {
        lifecycles().forEach(each -> until(() -> type.isInstance(each.cause())));
    }

    /** Changes the dict and the observed election. */
    void change(HoldfastClient other) throws InterruptedException {
        other.dict(prefix + "dict").put("news", "yes");
        other.election(prefix + "observed").campaign("other");
    }

    /**
     * Checks that the parts work, and have the {@link #change}.
     *
     * @param endOfWatch null if the watch must work too
     */
    void assertResumed(@Nullable Class<? extends Throwable> endOfWatch) {
        lifecycles().stream()
                .skip(endOfWatch == null ? 0 : 1)
                .forEach(each -> until(() -> each.state() == Lifecycle.State.ACTIVE));
        until(() -> candidacy.isLeader() && registration.isRegistered() && leaders.size() > 1);
        until(() -> cache.equals(Map.of("me", "here", "news", "yes")));
        assertThat(leaders).containsExactly("none", "other");
        if (endOfWatch == null) {
            until(() -> changes.contains("PUT news"));
            assertThat(errors).isEmpty();
        } else {
            until(() -> !errors.isEmpty());
            assertThat(errors).singleElement().isInstanceOf(endOfWatch);
            assertThat(watch.lifecycle().state()).isEqualTo(Lifecycle.State.ENDED);
        }
    }

    void assertEnded(Class<? extends Throwable> type) {
        until(() -> errors.size() >= lifecycles().size());
        assertThat(errors).hasSameSizeAs(lifecycles()).hasOnlyElementsOfType(type);
        assertThat(lifecycles()).allSatisfy(each -> {
            assertThat(each.state()).isEqualTo(Lifecycle.State.ENDED);
            assertThat(each.cause()).isInstanceOf(type);
        });
        assertThat(candidacy.isLeader() || registration.isRegistered()).isFalse();
        assertThat(losses).hasPositiveValue();
        assertThatThrownBy(cache::size).isInstanceOf(type);
    }

    @Override
    public void close() {
        client.close();
    }

    private final class Listener
            implements ChangeListener<String, String>,
                    CacheListener<String, String>,
                    LeaderObserver<String>,
                    LeadershipListener<String> {
        @Override
        public void onChanges(ChangeBatch<String, String> batch) {
            batch.forEach(change -> changes.add(change.type() + " " + change.key()));
        }

        @Override
        public void onChange(EntryChange<String, String> change) {}

        @Override
        public void onError(Throwable error) {
            errors.add(error);
        }

        @Override
        public void onError(RuntimeException error) {
            errors.add(error);
        }

        @Override
        public void onLeader(@Nullable Leader<String> leader) {
            leaders.add(leader == null ? "none" : leader.value());
        }

        @Override
        public void onElected(Leadership<String> term) {}

        @Override
        public void onLost(Leadership<String> term) {
            losses.incrementAndGet();
        }

        @Override
        public void onFailure(RuntimeException cause) {
            errors.add(cause);
        }
    }
}
