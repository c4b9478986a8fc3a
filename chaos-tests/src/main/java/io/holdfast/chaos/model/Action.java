// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import java.util.ArrayList;
import java.util.List;

/**
 * One step of the workload {@code mixed}. Only a transaction has several effects.
 *
 * @param isGuest whether the second client acts, instead of the host, which has the watches and the cache
 */
@SuppressWarnings("EnumOrdinal") // the build that writes a history also reads it
public record Action(boolean isGuest, Form form, List<Effect> effects) {
    /** Part of the API that sends the effects. */
    public enum Form {
        BLOCKING,
        ASYNC,
        /** Asynchronous call while leaders block in their callbacks, and another leader loses its term. */
        BESIDE_LEADERS,
        COMMIT,
        COMMIT_ASYNC,
        OTHERWISE,
        TRANSACT,
        TRANSACT_ASYNC,
        /** The effects are in the branch that does not run. */
        SKIPPED,
        /** A further step follows the effects, and the cluster refuses it. */
        REFUSED;

        public boolean isTransaction() {
            return compareTo(COMMIT) >= 0;
        }

        boolean takesEffect() {
            return this != SKIPPED && this != REFUSED;
        }
    }

    public Action {
        effects = List.copyOf(effects);
    }

    /** Returns the action of the arguments in a history. */
    public static Action of(List<Long> numbers) {
        List<Effect> effects = new ArrayList<>();
        for (int i = 2; i < numbers.size(); i += 4) {
            effects.add(new Effect(
                    Effect.Verb.values()[numbers.get(i).intValue()],
                    numbers.get(i + 1).intValue(),
                    Effect.Lifetime.values()[numbers.get(i + 2).intValue()],
                    numbers.get(i + 3)));
        }
        return new Action(numbers.get(0) == 1, Form.values()[numbers.get(1).intValue()], effects);
    }

    /** Returns the arguments for a history. */
    public List<Long> numbers() {
        List<Long> numbers = new ArrayList<>(List.of(isGuest ? 1L : 0L, (long) form.ordinal()));
        for (Effect each : effects) {
            numbers.addAll(List.of(
                    (long) each.verb().ordinal(),
                    (long) each.choice(),
                    (long) each.lifetime().ordinal(),
                    each.id()));
        }
        return numbers;
    }

    @Override
    public String toString() {
        return (isGuest ? "guest " : "host ") + form + " " + effects;
    }
}
