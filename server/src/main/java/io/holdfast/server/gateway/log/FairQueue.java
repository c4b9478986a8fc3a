// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.server.access.UserShares;
import io.holdfast.server.access.UserTurns;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Chooses the requests of the next batch, so that the backlog of one session does not delay the others. Each session
 * has a lane, and the requests of a lane keep their order.
 *
 * <p>A lane exists while it has requests. It is <em>quiet</em> until it has used {@link #QUANTUM} units, and
 * <em>busy</em> from then on. Quiet lanes are served in the order of their arrival. Busy lanes take turns, and get one
 * quantum for each turn (deficit round robin). The first half of a batch is for quiet lanes and the second for busy
 * ones; either may use room that the other does not need. Within each half the users take turns, however many sessions
 * they have.
 *
 * <p>One request of a busy lane can have the units of many batches. So the quiet lanes get more than their half until
 * they have had as many units. Otherwise the next batch begins with the busy lanes if they got nothing.
 *
 * <p>This class is not thread-safe.
 *
 * @param <T> type of the requests
 */
public final class FairQueue<T> {
    /** Units of cost for one turn: a few small commands. */
    static final int QUANTUM = 128;

    /** Number of requests that each lane has room for, however many lanes there are. */
    public static final int SHORT_LANE = 32;

    /** Number of requests that the longer lanes have room for, in equal shares: four full batches. */
    static final int SHARED_ROOM = 4_096;

    /** Upper bound on the units that quiet lanes may catch up while busy ones wait. */
    static final int MOST_OWED = EntryPace.MOST_UNITS;

    private final ToIntFunction<T> costOf;
    private final ToIntFunction<T> bytesOf;
    private final Map<Object, Lane<T>> lanes = new HashMap<>();
    private final UserTurns<Lane<T>> quiet = new UserTurns<>();
    private final UserTurns<Lane<T>> busy = new UserTurns<>();

    /** Units that the busy lanes have recently got more than the quiet ones. */
    private long owed;

    private boolean isBusyFirst;
    private int longLanes;
    private int size;
    private long bytes;

    private static final class Lane<T> {
        final Object key;
        long user;
        final ArrayDeque<T> requests = new ArrayDeque<>(2);
        long credit = QUANTUM;
        long bytes;

        Lane(Object key, long user) {
            this.user = user;
            this.key = key;
        }
    }

    /**
     * @param costOf returns the units of a request, at least 1; the result may change while the request waits
     * @param bytesOf returns the size of a request
     */
    FairQueue(ToIntFunction<T> costOf, ToIntFunction<T> bytesOf) {
        this.costOf = costOf;
        this.bytesOf = bytesOf;
    }

    /** Adds a request behind those with an equal key, even if their lane has no room. */
    void add(Object key, long user, T request) {
        Lane<T> lane = lanes.get(key);
        if (lane == null) {
            lane = new Lane<>(key, user);
            lanes.put(key, lane);
            quiet.add(lane.user, lane);
        }
        if (user != UserShares.NO_USER) { // a lane may begin with a request that names none
            lane.user = user;
        }
        lane.requests.add(request);
        longLanes += lane.requests.size() == SHORT_LANE ? 1 : 0;
        count(lane, 1, request);
    }

    /** Returns whether the lane has fewer requests than its share. */
    boolean hasRoom(Object key) {
        Lane<T> lane = lanes.get(key);
        return lane == null || lane.requests.size() < SHORT_LANE || lane.requests.size() < SHARED_ROOM / longLanes;
    }

    /**
     * Offers requests to a batch until it declines one, or none is left.
     *
     * @param units the cost for which the batch has room
     * @param batch adds a request, or returns false; it must accept the first one
     */
    void fill(long units, Predicate<T> batch) {
        UserTurns<Lane<T>> first = isBusyFirst ? busy : quiet;
        UserTurns<Lane<T>> second = isBusyFirst ? quiet : busy;
        boolean isBusyServed = false;
        long ofFirst = units / 2 + (isBusyFirst ? 0 : owed);
        long used = 0;
        while (size > 0) {
            UserTurns<Lane<T>> turn = second.isEmpty() || (used <= ofFirst && !first.isEmpty()) ? first : second;
            Lane<T> lane = turn.element();
            T request = lane.requests.element();
            int cost = costOf.applyAsInt(request);
            if (cost > lane.credit) {
                lane.credit += QUANTUM;
                busy.add(lane.user, turn.remove());
            } else if (batch.test(request)) {
                lane.credit -= cost;
                used += cost;
                owed += turn == busy ? cost : -cost;
                isBusyServed |= turn == busy;
                removeFirst(turn);
            } else {
                break;
            }
        }
        owed = Math.max(0, Math.min(MOST_OWED, owed));
        isBusyFirst = !isBusyServed && !busy.isEmpty() && (owed == 0 || quiet.isEmpty());
    }

    private void removeFirst(UserTurns<Lane<T>> turn) {
        Lane<T> lane = turn.element();
        longLanes -= lane.requests.size() == SHORT_LANE ? 1 : 0;
        count(lane, -1, lane.requests.remove());
        if (lane.requests.isEmpty()) {
            lanes.remove(turn.remove().key);
        }
    }

    private void count(Lane<T> lane, int sign, T request) {
        long change = (long) sign * bytesOf.applyAsInt(request);
        size += sign;
        bytes += change;
        lane.bytes += change;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns whether the lane has requests. */
    boolean contains(Object key) {
        return lanes.containsKey(key);
    }

    int size() {
        return size;
    }

    /** Returns the bytes of all requests. */
    long bytes() {
        return bytes;
    }

    /** Returns the bytes of the requests of one lane. */
    long bytes(Object key) {
        Lane<T> lane = lanes.get(key);
        return lane == null ? 0 : lane.bytes;
    }

    void clear() {
        lanes.clear();
        quiet.clear();
        busy.clear();
        owed = 0;
        isBusyFirst = false;
        longLanes = 0;
        size = 0;
        bytes = 0;
    }
}
