// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that no later leader was elected before a round began. The leader requests the terms of the other voters. A
 * later leader needs the votes of a majority, so one of any majority reports a later term.
 *
 * <p>This is the round of heartbeats in section 6.4 of Ongaro's dissertation, "Consensus: Bridging Theory and
 * Practice". It does not depend on clocks. Safe for any thread.
 */
public final class LeadershipRounds {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable Round> current = new AtomicReference<>();

    private final AtomicReference<@Nullable Round> forLeases = new AtomicReference<>();

    LeadershipRounds() {}

    /** One round, with the voters that have not replied yet. */
    static final class Round {
        private final long begun = System.nanoTime();
        private final long term;
        private final Collection<RaftPeerId> voters;
        private final Set<RaftPeerId> silent = ConcurrentHashMap.newKeySet();
        private final AtomicInteger missing;
        private final CompletableFuture<Void> confirmed = new CompletableFuture<>();

        private Round(long term, Collection<RaftPeerId> voters) {
            this.term = term;
            this.voters = voters;
            this.missing = new AtomicInteger(voters.size() / 2 + 1);
            silent.addAll(voters);
        }

        /** Counts the term that a voter had after this round began. Returns false if it is a later term. */
        boolean reply(RaftPeerId voter, long votersTerm) {
            boolean agrees = votersTerm <= term;
            if (silent.remove(voter) && agrees && missing.decrementAndGet() == 0) {
                confirmed.complete(null);
            }
            return agrees;
        }
    }

    /**
     * Begins a round, and fails an unfinished earlier one.
     *
     * @param voters all voters, including the leader
     * @param isLeading checks that this node still leads these voters in that term
     * @return a future that the thread with the deciding reply completes; it fails if the term ends or a member leaves
     */
    public CompletableFuture<Void> begin(
            long term, RaftPeerId leader, Collection<RaftPeerId> voters, BooleanSupplier isLeading) {
        Round round = new Round(term, voters);
        fail(current.getAndSet(round));
        return start(round, leader, isLeading);
    }

    /** Begins a round like {@link #begin}, beside the rounds of that method. It confirms keep-alives. */
    public CompletableFuture<Void> beginForLeases(
            long term, RaftPeerId leader, Collection<RaftPeerId> voters, BooleanSupplier isLeading) {
        Round round = new Round(term, voters);
        fail(forLeases.getAndSet(round));
        return start(round, leader, isLeading);
    }

    private CompletableFuture<Void> start(Round round, RaftPeerId leader, BooleanSupplier isLeading) {
        if (isLeading.getAsBoolean()) { // a later change aborts the round
            round.reply(leader, round.term);
            listeners.forEach(Runnable::run);
        } else {
            fail(round);
        }
        return round.confirmed;
    }

    /** Returns the oldest round that needs the reply of this voter; null if there is none. */
    @Nullable
    Round waitingFor(RaftPeerId voter) {
        Round reads = ifWaiting(current.get(), voter);
        Round leases = ifWaiting(forLeases.get(), voter);
        return leases == null || (reads != null && reads.begun - leases.begun < 0) ? reads : leases;
    }

    private static @Nullable Round ifWaiting(@Nullable Round round, RaftPeerId voter) {
        return round != null && !round.confirmed.isDone() && round.silent.contains(voter) ? round : null;
    }

    /** Adds an action that runs when a round begins. It must not block. */
    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Fails the current rounds if this peer is one of their voters. */
    void abort(RaftPeerId peer) {
        abort(current.get(), peer);
        abort(forLeases.get(), peer);
    }

    private static void abort(@Nullable Round round, RaftPeerId peer) {
        if (round != null && round.voters.contains(peer)) {
            fail(round);
        }
    }

    private static void fail(@Nullable Round round) {
        if (round != null && !round.confirmed.isDone()) {
            round.confirmed.completeExceptionally(new IOException("the leader or the members have changed"));
        }
    }
}
