// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Observations that must follow an action, once its timers have fired. Only the model changes it. */
public final class Prediction {
    /** Text for an object that does not exist, and for the end of its observers. */
    public static final String DELETED = "DELETED";

    /** Suffix for the event of a command that is not in the first batch of its action. */
    public static final String LATER = " in a later batch";

    private final Map<View, List<String>> views = new EnumMap<>(View.class);
    private final Set<Pair> pairs = new HashSet<>();
    private boolean isDelayed;

    Prediction() {
        Arrays.stream(View.values()).forEach(view -> views.put(view, new ArrayList<>()));
    }

    /** Returns the items of a view. */
    public List<String> of(View view) {
        Stream<String> items = views.getOrDefault(view, List.of()).stream();
        return (view == View.CACHE_LISTENER || view == View.WAITER || view == View.GUARD ? items.sorted() : items)
                .toList();
    }

    /** Returns whether the text of a list of items is right for the view. */
    public boolean allows(View view, String observed) {
        return !views.containsKey(view) || of(view).toString().equals(observed);
    }

    /** Returns whether the cluster may reach the state only after the action has returned. */
    public boolean isDelayed() {
        return isDelayed;
    }

    /** Returns the pairs that the action tests. */
    public Set<Pair> pairs() {
        return Set.copyOf(pairs);
    }

    void add(View view, Object item) {
        views.getOrDefault(view, new ArrayList<>()).add(item.toString());
    }

    void allowAny(View view) {
        views.remove(view);
    }

    void delay() {
        isDelayed = true;
    }

    void reach(Pair.Cause cause, Pair.Observer... observers) {
        Arrays.stream(observers).forEach(observer -> pairs.add(new Pair(cause, observer)));
    }
}
