// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Configuration of one node.
 *
 * @param cluster the name of the cluster; nodes of different clusters refuse each other
 * @param self this node
 * @param members all nodes of the cluster, including this one, by name
 * @param insecure whether addresses beyond loopback are allowed without TLS
 * @param maxVersion the highest cluster version that this node agrees to
 * @param meteredQueues the beginning of the names of the queues that have metrics; empty if none has
 */
public record NodeConfig(
        String cluster,
        MemberConfig self,
        List<MemberConfig> members,
        boolean insecure,
        Sessions sessions,
        Limits limits,
        Raft raft,
        Snapshots snapshots,
        Disk disk,
        int maxVersion,
        Optional<String> meteredQueues,
        SecurityConfig security) {
    /** Returns the node with that name in the configuration file. The cluster may have other members. */
    public Optional<MemberConfig> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** Returns this configuration for a single node whose data ends with its process, with other security settings. */
    public NodeConfig disposable(SecurityConfig secured) {
        Raft unsynced =
                new Raft(raft.electionMin(), raft.electionMax(), raft.entriesInFlight(), raft.entryBytes(), true);
        return new NodeConfig(
                cluster,
                self,
                members,
                insecure,
                sessions,
                limits,
                unsynced,
                snapshots,
                disk,
                maxVersion,
                meteredQueues,
                secured);
    }

    /** Returns the addresses that another node has for this one alone; empty if there are none. */
    public Optional<AdvertisedAddresses.Route> routeTo(String node) {
        return member(node).map(member -> member.advertised().routes().get(self.name()));
    }

    /**
     * Settings for the leases of sessions.
     *
     * @param ttl time to live of a session that requests none
     * @param minTtl minimum time to live
     * @param maxTtl maximum time to live
     * @param grace time for which a session without a connection is kept
     * @param restWithEntries whether a session with ephemeral entries may rest
     * @param plainFrames whether the node accepts plain frames instead of gRPC for the streams of a session
     */
    public record Sessions(
            Duration ttl,
            Duration minTtl,
            Duration maxTtl,
            Duration grace,
            boolean restWithEntries,
            boolean plainFrames) {
        /** Creates settings with the defaults of the two flags. */
        public Sessions(Duration ttl, Duration minTtl, Duration maxTtl, Duration grace) {
            this(ttl, minTtl, maxTtl, grace, false, true);
        }
    }

    /**
     * Limits of a node. Above a limit, requests are refused or wait.
     *
     * @param valueBytes maximum size of a value
     * @param inFlight maximum number of commands of one session without an outcome
     * @param queuedBytes bytes of requests that a node holds before it stops reading from its streams
     * @param unsentBytes bytes of results that the clients of a node may leave unread before the slowest stream is
     *     ended
     * @param counts limits of numbers
     */
    public record Limits(
            int valueBytes, int inFlight, long queuedBytes, long unsentBytes, Counts counts, MemoryBudget memory) {
        /** Default of {@link #unsentBytes}. */
        public static final long UNSENT_BYTES = 64L << 20;

        /** Creates limits with the default memory budget. */
        public Limits(int valueBytes, int inFlight, long queuedBytes, long unsentBytes, Counts counts) {
            this(valueBytes, inFlight, queuedBytes, unsentBytes, counts, MemoryBudget.DEFAULT);
        }

        /** Creates limits with the default values for unsent bytes and counts. */
        public Limits(int valueBytes, int inFlight, long queuedBytes) {
            this(valueBytes, inFlight, queuedBytes, UNSENT_BYTES, Counts.DEFAULT);
        }
    }

    /**
     * Limits on the number of sessions, streams and requests. A request above a limit is refused, and the refusal has
     * the key of the limit.
     *
     * @param sessions open sessions of the cluster; the leader counts them
     * @param connections open session streams of this node
     * @param unopenedConnections streams of this node, for sessions and for keep-alives, whose clients have sent no
     *     message
     * @param staleReads stale reads that this node has not finished sending
     * @param stateHashes hashes of the state that this node computes at the same time
     * @param watches open watches of this node
     */
    public record Counts(
            int sessions, int connections, int unopenedConnections, int staleReads, int stateHashes, int watches) {
        /** Default limits. */
        public static final Counts DEFAULT = new Counts(20_000, 40_000, 1_024, 64, 2, 20_000);
    }

    /**
     * Settings of the replicated log.
     *
     * @param electionMin minimum time without a message of the leader before a follower stands for election
     * @param electionMax maximum of that time
     * @param entriesInFlight maximum number of entries that the gateway has appended and that are not applied yet
     * @param entryBytes maximum size of an entry with several requests
     * @param disposable whether the node is alone and never restarts, so that commits need not wait for a sync
     */
    public record Raft(
            Duration electionMin, Duration electionMax, int entriesInFlight, int entryBytes, boolean disposable) {
        /** Creates the settings of a durable log. */
        public Raft(Duration electionMin, Duration electionMax, int entriesInFlight, int entryBytes) {
            this(electionMin, electionMax, entriesInFlight, entryBytes, false);
        }
    }

    /**
     * Conditions for snapshots. The first one that is met causes a snapshot.
     *
     * @param logBytes bytes that were applied since the last snapshot
     * @param logEntries entries that were applied since the last snapshot; a restart applies them again one by one
     * @param interval time since the last snapshot, if anything was applied
     * @param applyTime time spent on applying entries after which a node writes a snapshot for its own restart, and
     *     keeps its log
     */
    public record Snapshots(long logBytes, long logEntries, Duration interval, Duration applyTime) {}

    /**
     * Limits for the free space on the volume of the data folder.
     *
     * @param low free bytes below which commands that make the state grow are refused
     * @param critical free bytes below which the node stops
     */
    public record Disk(long low, long critical) {}
}
