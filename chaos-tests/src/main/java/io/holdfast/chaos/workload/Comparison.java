// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.lock.Guardable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies operations to a shared object and to a model, and compares their results and their contents. Each change is
 * first tried with a stale guard, and must then change nothing.
 */
final class Comparison<S extends Guardable<S>, M> {

    /** Operation with two random arguments: {@code x} from 1 to 6, and {@code y} from 1 to 3. */
    interface Call<T> {
        @Nullable
        Object on(T object, int x, long y);
    }

    /** Operation without a result. */
    interface Action<T> {
        void on(T object, int x, long y);
    }

    private final Trial trial;
    private final S shared;
    private final M model;
    private final Function<S, Object> content;
    private final S stale;

    /** @param content reads the object; the result must have the same text as the model */
    Comparison(Trial trial, S shared, M model, Function<S, Object> content) {
        this.trial = trial;
        this.shared = shared;
        this.model = model;
        this.content = content;
        this.stale = shared.guardedBy(trial.staleGuard());
    }

    void read(String what, Call<? super S> call, Call<? super M> modelled) {
        compare(what, call, modelled, false);
    }

    void write(String what, Call<? super S> call, Call<? super M> modelled) {
        compare(what, call, modelled, true);
    }

    void change(String what, Action<? super S> action, Action<? super M> modelled) {
        write(what, withoutResult(action), withoutResult(modelled));
    }

    private void compare(String what, Call<? super S> call, Call<? super M> modelled, boolean isChange) {
        int x = 1 + trial.stage().choose(6);
        long y = 1L + trial.stage().choose(3);
        if (isChange) {
            // No exception is predicted, because the client sends no command if it finds nothing to change.
            trial.expect(
                    what + " with a stale guard",
                    () -> Trial.outcome(() -> call.on(stale, x, y)),
                    model,
                    () -> content.apply(shared));
        }
        trial.expect(
                what,
                Trial.outcome(() -> modelled.on(model, x, y)) + " and " + model,
                () -> Trial.outcome(() -> call.on(shared, x, y)) + " and " + content.apply(shared));
    }

    private static <T> Call<T> withoutResult(Action<T> action) {
        return (object, x, y) -> {
            action.on(object, x, y);
            return "done";
        };
    }
}
