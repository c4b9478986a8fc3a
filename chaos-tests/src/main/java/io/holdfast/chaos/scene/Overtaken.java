// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.Prediction;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.step.Read;
import io.holdfast.client.transaction.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Call of {@code transact} that an action overtakes, between the reads of its first attempt and the commit. */
final class Overtaken {
    private Overtaken() {}

    /** Returns whether the effect changes the list or the value, which no other view shows. */
    static boolean isOnlyObserverOf(Effect effect) {
        return Set.of(Effect.Verb.APPEND, Effect.Verb.POP, Effect.Verb.REORDER).contains(effect.verb());
    }

    /** Runs the action once, and returns the {@link View#ATTEMPT}: the state that the committed attempt has read. */
    @SuppressWarnings("NullAway") // it misses the nullable bound of readAll
    static String by(Callable<?> action, Actor host, SharedDict<String, Long> dict) throws Exception {
        FutureTask<?> once = new FutureTask<>(action);
        List<Read<@Nullable Long>> entries = new ArrayList<>();
        Effect.KEYS.forEach(key -> entries.add(dict.step().get(key)));
        String state;
        try {
            state = host.client.transact(attempt -> {
                List<@Nullable Long> values = attempt.readAll(entries);
                Map<String, @Nullable Long> found = new TreeMap<>();
                IntStream.range(0, values.size()).forEach(i -> found.put(Effect.KEYS.get(i), values.get(i)));
                found.values().removeIf(Objects::isNull);
                Map<?, ?> map = (Map<?, ?>) attempt.read(host.value().step().get());
                String read = found + " " + first(attempt, host.list()) + " " + map.keySet();
                once.run();
                attempt.then(host.mark().step().addAndGet(1L));
                return read;
            });
        } catch (ObjectDeletedException e) {
            state = Prediction.DELETED;
        }
        once.run();
        once.get();
        return state;
    }

    private static long first(Attempt attempt, SharedList<Long> list) {
        try {
            return attempt.read(list.step().at(0));
        } catch (IndexOutOfBoundsException e) {
            return 0;
        }
    }
}
