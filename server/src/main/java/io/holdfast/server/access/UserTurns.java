// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Queue in which users take turns, one element each. The elements of a user keep their order. Not thread-safe. */
public final class UserTurns<T> {
    private final Map<Long, ArrayDeque<T>> ofUsers = new HashMap<>();
    private final ArrayDeque<Long> order = new ArrayDeque<>();

    /** Adds an element. A user without elements gets the last turn. */
    public void add(long user, T element) {
        ArrayDeque<T> own = ofUsers.computeIfAbsent(user, absent -> new ArrayDeque<>(2));
        if (own.isEmpty()) {
            order.add(user);
        }
        own.add(element);
    }

    /** Returns the next element of a queue that is not empty. */
    public T element() {
        return of(order.element()).element();
    }

    /** Removes and returns the next element, which ends the turn of its user. */
    public T remove() {
        Long user = order.remove();
        ArrayDeque<T> own = of(user);
        if (own.size() == 1) {
            ofUsers.remove(user);
        } else {
            order.add(user);
        }
        return own.remove();
    }

    /** Undoes the last {@link #add} of a user. */
    void removeLast(long user) {
        of(user).removeLast();
        if (of(user).isEmpty()) {
            ofUsers.remove(user);
            order.removeLastOccurrence(user);
        }
    }

    private ArrayDeque<T> of(Long user) {
        return Objects.requireNonNull(ofUsers.get(user));
    }

    public boolean isEmpty() {
        return order.isEmpty();
    }

    public void clear() {
        ofUsers.clear();
        order.clear();
    }
}
