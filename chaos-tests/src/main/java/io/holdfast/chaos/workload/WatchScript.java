// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.PaddedNumbers.LARGE;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.election.Leader;
import io.holdfast.client.election.LeaderObserver;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.set.SharedSet;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.Changes;
import io.holdfast.client.watch.Watch;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Observes each kind that has watches. A session uses one name, because a feed outlives its trial by ten minutes. */
final class WatchScript implements Script {
    @Override
    @SuppressWarnings("try") // the handles only need to be closed
    public void run(Trial trial) {
        HoldfastClient client = trial.client();
        String name = trial.stage().prefix() + "watched/" + client.sessionId();
        SharedDict<Long, Long> dict =
                replace(trial, name, () -> client.dict(name, client.codec(Long.class), trial.values()));
        watch(trial, dict::baseline, () -> dict.put(1L, LARGE), dict.changes(), "{} 1 " + LARGE);
        trial.expect("cached", LARGE, () -> {
            try (CachedDict<Long, Long> cache = dict.cached()) {
                return cache.get(1L);
            }
        });
        SharedSet<Long> set = replace(trial, name, () -> client.set(name, trial.values()));
        watch(trial, set::baseline, () -> set.add(1L), set.changes(), "[] 1 null");
        SharedValue<Long> value = replace(trial, name, () -> client.value(name, Typecode.INT64, 0L));
        watch(trial, value::baseline, () -> value.set(1L), value.changes(), "0 null 1");
        SharedElection<String> election = replace(trial, name, () -> client.election(name));
        trial.expect("observe a nominee", "nominee", () -> {
            FirstLeader first = new FirstLeader(new CompletableFuture<>());
            try (var unusedWatch = election.observe(first);
                    var unusedCandidacy = election.nominate("nominee", first)) {
                return trial.await(first.value());
            }
        });
    }

    private static <T extends SharedObject> T replace(Trial trial, String name, Supplier<T> open) {
        return trial.create(client -> {
            client.delete(name);
            return open.get();
        });
    }

    /** Predicts the state of a baseline, and the key and the value of the next change. */
    private static void watch(
            Trial trial, Supplier<Baseline<?>> baseline, Runnable write, Changes<?, ?> changes, String expected) {
        trial.expect("watch", expected, () -> {
            Baseline<?> before = baseline.get();
            write.run();
            try (Watch<?, ?> watch = changes.after(before.revision()).watch()) {
                Change<?, ?> change = watch.take().changes().get(0);
                return before.state() + " " + change.key() + " " + change.value();
            }
        });
    }

    /** Observer that keeps the value of the first leader, and a leader that does nothing. */
    private record FirstLeader(CompletableFuture<String> value)
            implements LeaderObserver<String>, LeadershipListener<String> {
        @Override
        public void onLeader(@Nullable Leader<String> leader) {
            if (leader != null) {
                value.complete(leader.value());
            }
        }

        @Override
        public void onError(Throwable error) {
            value.completeExceptionally(error);
        }

        @Override
        public void onElected(Leadership<String> term) {}

        @Override
        public void onLost(Leadership<String> term) {}

        @Override
        public void onFailure(RuntimeException cause) {
            onError(cause);
        }
    }
}
