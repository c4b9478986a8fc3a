// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.protocol.v1.NotLeader;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records the attempts to connect to each address since the last connection to the leader, for the message of the
 * exception if there is no session. This class is thread-safe.
 */
final class ConnectAttempts {
    private final LongSupplier nanoTime;
    /** Attempts by address. The configured addresses come first, followed by those that the cluster has reported. */
    private final Map<String, Attempts> byAddress = new LinkedHashMap<>();

    private final List<String> given;

    /** The attempts at one address. */
    private static final class Attempts {
        private int count;
        private long begunAt;
        private long tookNanos;
        private @Nullable ConnectProgress underWay;
        private String seen = "";
        private String cluster = "";
        private String leader = "";
    }

    /**
     * Creates a record without attempts.
     *
     * @param given the configured addresses
     * @param nanoTime the monotonic clock, in nanoseconds
     */
    ConnectAttempts(List<String> given, LongSupplier nanoTime) {
        this.given = List.copyOf(given);
        this.nanoTime = nanoTime;
        reset();
    }

    /** Clears the record after a connection to the leader. */
    final synchronized void reset() {
        byAddress.clear();
        given.forEach(address -> byAddress.put(address, new Attempts()));
    }

    /** Records the beginning of an attempt. */
    synchronized void begin(String address, ConnectProgress progress) {
        Attempts attempts = byAddress.computeIfAbsent(address, added -> new Attempts());
        attempts.count++;
        attempts.begunAt = nanoTime.getAsLong();
        attempts.underWay = progress;
    }

    /**
     * Records the end of an attempt.
     *
     * @param seen the result, as the end of a sentence that begins with the address
     * @return whether the result differs from that of the previous attempt
     */
    boolean end(String address, String seen) {
        return end(address, seen, "", "");
    }

    /**
     * Records the end of an attempt like {@link #end(String, String)}, for a node that has answered.
     *
     * @param cluster the id of the node's cluster; empty if it has none
     * @param leader the address of the leader that the node has named; empty for none
     */
    synchronized boolean end(String address, String seen, String cluster, String leader) {
        Attempts attempts = byAddress.get(address);
        if (attempts != null) {
            attempts.leader = leader;
        }
        if (attempts == null || attempts.underWay == null) {
            return true; // the end of a connection that was successful
        }
        attempts.tookNanos = nanoTime.getAsLong() - attempts.begunAt;
        attempts.underWay = null;
        boolean changed = !attempts.seen.equals(seen);
        attempts.seen = seen;
        attempts.cluster = cluster;
        return changed;
    }

    /** Returns the ids of the clusters that have answered at the last attempts. */
    synchronized Set<String> clusters() {
        return byAddress.values().stream()
                .map(attempts -> attempts.cluster)
                .filter(cluster -> !cluster.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns whether nodes of this cluster have answered at more than half of the addresses. */
    synchronized boolean hasMajority(String cluster, List<String> addresses) {
        long there = addresses.stream()
                .filter(address -> {
                    Attempts attempts = byAddress.get(address);
                    return attempts != null && attempts.cluster.equals(cluster);
                })
                .count();
        return there > addresses.size() / 2;
    }

    /** Records that an attempt has ended without an answer. */
    synchronized void endUnanswered(String address, ConnectProgress progress) {
        end(address, unanswered(progress));
    }

    /**
     * Returns the probable reason why a node did not answer. A follower answers {@code Hello} immediately, but the
     * leader must commit a log entry first.
     */
    private static String unanswered(ConnectProgress progress) {
        return progress.step() == ConnectProgress.Step.OPEN
                ? "the node did not answer Hello: it is overloaded or suspended, or leads and cannot reach a "
                        + "majority of the nodes"
                : progress.step().unanswered();
    }

    /** Describes the answer of a node that does not lead, without a subject. */
    static String leaderText(NotLeader notLeader) {
        return notLeader.getLeaderAddress().isEmpty()
                ? "does not lead, and knows no leader: too few nodes run or reach each other, or an election is "
                        + "under way"
                : "does not lead, and names " + notLeader.getLeaderAddress() + " as the leader";
    }

    /** Returns whether an attempt at each of the addresses has ended. */
    synchronized boolean haveEndedAt(List<String> addresses) {
        return addresses.stream().allMatch(address -> {
            Attempts attempts = byAddress.get(address);
            return attempts != null && !attempts.seen.isEmpty();
        });
    }

    /** Returns the results and durations of the attempts at all addresses. */
    synchronized String text() {
        long now = nanoTime.getAsLong();
        boolean mixed = clusters().size() > 1;
        return byAddress.entrySet().stream()
                .map(each -> name(each.getKey())
                        + (mixed && !each.getValue().cluster.isEmpty()
                                ? " (of the cluster " + each.getValue().cluster + ")"
                                : "")
                        + ": " + text(each.getValue(), now))
                .collect(Collectors.joining("; "));
    }

    private String name(String address) {
        String source = given.contains(address) ? "" : " (an address that the cluster has named)";
        boolean isNamed = byAddress.values().stream().anyMatch(other -> other.leader.equals(address));
        return address + source + (isNamed ? " (the leader, as another node says)" : "");
    }

    private static String text(Attempts attempts, long now) {
        ConnectProgress underWay = attempts.underWay;
        if (attempts.seen.isEmpty()) {
            return underWay == null
                    ? "not tried yet"
                    : unanswered(underWay) + " (for " + Timeouts.words(now - attempts.begunAt) + ")";
        }
        String took = Timeouts.words(attempts.tookNanos);
        int ended = attempts.count - (underWay == null ? 0 : 1);
        return attempts.seen
                + (ended == 1 ? " (1 attempt, which took " : " (" + ended + " attempts, the last took ")
                + took + ")";
    }
}
