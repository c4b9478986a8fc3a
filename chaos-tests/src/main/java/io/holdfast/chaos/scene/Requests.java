// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.Prediction;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.transaction.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Waits for the resources and their grants, by the ids of their effects. */
final class Requests {
    /** Number of grants that are kept for each resource, so that the tokens of ended ones are tested too. */
    private static final int KEPT = 2;

    private record Wait(Effect effect, boolean isGuest, Future<?> future) {}

    private final Map<Long, Wait> waits = new TreeMap<>();
    private final List<TreeMap<Long, Object>> grants =
            Stream.generate(TreeMap<Long, Object>::new).limit(Effect.RESOURCES).toList();
    private final List<String> ended = new ArrayList<>();

    void begin(Effect effect, boolean isGuest, Future<?> future) {
        waits.put(effect.id(), new Wait(effect, isGuest, future));
    }

    void cancel(long id) {
        Objects.requireNonNull(waits.remove(id)).future().cancel(false);
    }

    void forgetGuest() {
        waits.values().removeIf(Wait::isGuest);
    }

    void granted(Effect effect, @Nullable Object grant) {
        TreeMap<Long, Object> last = grants.get(effect.slot());
        last.put(effect.id(), grant == null ? effect : grant);
        if (last.size() > KEPT) {
            last.pollFirstEntry();
        }
    }

    /** Returns the grant that an effect ends, or any object if its kind has no handles. */
    Object grant(Effect effect) {
        return grants.get(effect.slot()).getOrDefault(effect.id(), effect);
    }

    /** Collects the waits that have ended, and returns their number. Throws any failure but that of a deletion. */
    int collect() throws ExecutionException, InterruptedException {
        for (Map.Entry<Long, Wait> wait : new TreeMap<>(waits).entrySet()) {
            if (wait.getValue().future().isDone()) {
                waits.remove(wait.getKey());
                ended.add(wait.getKey() + " " + outcome(wait.getValue()));
            }
        }
        return ended.size();
    }

    private String outcome(Wait wait) throws ExecutionException, InterruptedException {
        try {
            granted(wait.effect(), wait.future().get());
            return "served";
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ObjectDeletedException) {
                return Prediction.DELETED;
            }
            throw e;
        }
    }

    /** Removes and returns the collected outcomes. */
    List<String> takeEnded() {
        List<String> taken = ended.stream().sorted().toList();
        ended.clear();
        return taken;
    }

    /** Returns the ids of the last grants whose tokens the cluster accepts. */
    List<String> current(HoldfastClient client) {
        Map<String, CompletableFuture<TransactionResult>> tests = new TreeMap<>();
        for (Map<Long, Object> last : grants) {
            last.forEach((id, grant) -> guard(grant)
                    .ifPresent(guard -> tests.put(
                            id.toString(), client.transaction().whenHeld(guard).commitAsync())));
        }
        return tests.entrySet().stream()
                .filter(test -> test.getValue().join().succeeded())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<Guard> guard(Object grant) {
        if (grant instanceof LockHandle handle) {
            return Optional.of(handle.guard());
        }
        return grant instanceof Leadership<?> term ? Optional.of(term.guard()) : Optional.empty();
    }
}
