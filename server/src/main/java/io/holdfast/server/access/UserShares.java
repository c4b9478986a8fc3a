// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

/**
 * Counts the uses of a pool of a node, so that one user cannot take it from the others. Any user may fill the pool to
 * its limit. Above it, a reserve of a quarter of the limit serves users that have less than a sixteenth of the limit.
 * So a user who is alone has exactly the limit, and so have all callers of a cluster without users together.
 *
 * <p>Safe for any thread.
 */
public final class UserShares {
    /** Id for all callers without a user. */
    public static final long NO_USER = 0;

    private final int limit;
    private final int share;
    private final int reserve;
    private final Multiset<Long> used = HashMultiset.create();

    /** Creates an empty pool. The share and the reserve are at least 1. */
    public UserShares(int limit) {
        this.limit = limit;
        this.share = share(limit);
        this.reserve = reserve(limit);
    }

    /** Returns the number of uses up to which a user may use the reserve of a pool. */
    public static int share(int limit) {
        return Math.max(1, limit / 16);
    }

    /** Returns the size of the reserve of a pool. */
    public static int reserve(int limit) {
        return Math.max(1, limit / 4);
    }

    /** Counts a use and returns true; or returns false if the user may have no more. */
    public synchronized boolean tryTake(long user) {
        int room = limit + (used.count(user) < share ? reserve : 0);
        return used.size() < room && used.add(user);
    }

    /** Ends a use that {@link #tryTake} has counted. */
    public synchronized void release(long user) {
        used.remove(user);
    }

    /** Returns the uses of all users. */
    public synchronized int used() {
        return used.size();
    }
}
