// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fencing tokens of all locks: the current ones and earlier ones. */
final class TokenModel {
    private final TreeMap<Long, Long> current = new TreeMap<>();
    private final List<Guard> given = new ArrayList<>();
    private long last;
    /** Locks of the current read grants, by their tokens. */
    final TreeMap<Long, Long> shared = new TreeMap<>();

    /** Adds a grant. Its token must be greater than all earlier ones. */
    void grant(long lock, long token) {
        add(lock, token);
        current.put(lock, token);
    }

    void grantShared(long lock, long token) {
        add(lock, token);
        shared.put(token, lock);
    }

    private void add(long lock, long token) {
        unless(token > last, Invariant.TOKENS_GROW, "token %s of lock %s after %s", token, lock, last);
        last = token;
        given.add(Guard.newBuilder().setLock(lock).setToken(token).build());
    }

    void release(long lock) {
        current.remove(lock);
    }

    boolean isHeld(long lock) {
        return current.containsKey(lock);
    }

    /** Returns whether the token of the guard is current. */
    boolean holds(Guard guard) {
        return (guard.getToken() != 0 && guard.getToken() == current.getOrDefault(guard.getLock(), 0L))
                || Long.valueOf(guard.getLock()).equals(shared.get(guard.getToken()));
    }

    /** Returns a current or recent token with its lock; null if there was none yet. */
    @Nullable
    Guard any(SeededRandom random) {
        return given.isEmpty() ? null : given.get(given.size() - 1 - random.below(Math.min(6, given.size())));
    }

    /** Returns a token of that lock, which is the current one in most cases; 0 if there is none. */
    long any(SeededRandom random, long lock) {
        Guard other = random.oneIn(4) ? any(random) : null;
        return other != null ? other.getToken() : current.getOrDefault(lock, 0L);
    }
}
