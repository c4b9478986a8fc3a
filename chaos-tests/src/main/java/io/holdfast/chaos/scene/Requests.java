// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Prediction;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Waits for the resource and grants of it, by the ids of their effects. */
final class Requests {
    /** Number of grants that are kept, so that the tokens of ended ones are tested too. */
    private static final int KEPT = 2;

    private record Wait(boolean isGuest, Future<?> future) {}

    private final Map<Long, Wait> waits = new TreeMap<>();
    private final TreeMap<Long, Object> grants = new TreeMap<>();
    private final List<String> ended = new ArrayList<>();

    void begin(long id, boolean isGuest, Future<?> future) {
        waits.put(id, new Wait(isGuest, future));
    }

    void cancel(long id) {
        Objects.requireNonNull(waits.remove(id)).future().cancel(false);
    }

    void forgetGuest() {
        waits.values().removeIf(Wait::isGuest);
    }

    void granted(long id, @Nullable Object grant) {
        grants.put(id, grant == null ? id : grant);
        if (grants.size() > KEPT) {
            grants.pollFirstEntry();
        }
    }

    /** Returns a grant, or only the id if its kind has no handles. */
    Object grant(long id) {
        return grants.getOrDefault(id, id);
    }

    /** Collects the waits that have ended, and returns their number. Throws any failure but that of a deletion. */
    int collect() throws ExecutionException, InterruptedException {
        for (Map.Entry<Long, Wait> wait : new TreeMap<>(waits).entrySet()) {
            if (wait.getValue().future().isDone()) {
                waits.remove(wait.getKey());
                ended.add(wait.getKey() + " "
                        + outcome(wait.getKey(), wait.getValue().future()));
            }
        }
        return ended.size();
    }

    private String outcome(long id, Future<?> wait) throws ExecutionException, InterruptedException {
        try {
            granted(id, wait.get());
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
    List<Long> current(HoldfastClient client) {
        return grants.keySet().stream()
                .filter(id -> guard(grant(id))
                        .filter(guard ->
                                client.transaction().whenHeld(guard).commit().succeeded())
                        .isPresent())
                .toList();
    }

    private static Optional<Guard> guard(Object grant) {
        if (grant instanceof LockHandle handle) {
            return Optional.of(handle.guard());
        }
        return grant instanceof Leadership<?> term ? Optional.of(term.guard()) : Optional.empty();
    }
}
