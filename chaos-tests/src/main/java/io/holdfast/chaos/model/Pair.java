// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Cause of a change, with a sort of observer that the changed object has. */
public record Pair(Cause cause, Observer observer) {
    /** Cause of a change. A refused transaction counts for the objects that it would have changed. */
    public enum Cause {
        COMMAND,
        COMMITTED,
        REFUSED,
        EXPIRY,
        SESSION_END,
        DELETION
    }

    /** Sort of an observer. */
    public enum Observer {
        READ(View.READ),
        WAITER(View.WAITER),
        WATCH(View.DICT_WATCH),
        CACHE(View.CACHE);

        private final View view;

        Observer(View view) {
            this.view = view;
        }

        /** Returns the view that proves the observation. */
        public View view() {
            return view;
        }
    }

    /** Returns all pairs, in a set that the caller may change. */
    public static Set<Pair> all() {
        return Arrays.stream(Cause.values())
                .flatMap(cause -> Arrays.stream(Observer.values()).map(observer -> new Pair(cause, observer)))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
