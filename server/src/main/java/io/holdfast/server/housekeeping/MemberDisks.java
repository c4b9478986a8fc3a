// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.gateway.admission.LowDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the members with low disks. Each entry of the log is written to the disks of all members, so the leader
 * refuses commands that make the state grow while any member has too little space.
 *
 * <p>The leader requests the reports of the other members ({@link #refresh}). Each member applies its own {@code
 * disk.low}. The last report of a member that does not respond remains valid for 30 seconds, so a failed member does
 * not prevent writes for good. One thread refreshes the reports; any thread may read them.
 */
public final class MemberDisks {
    private static final Logger LOG = LoggerFactory.getLogger(MemberDisks.class);
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String self;
    private final DiskGuard own;
    private final Supplier<List<Identity>> others;
    private final LongSupplier nanos;
    private final Map<String, Report> reports = new ConcurrentSkipListMap<>();
    /** Other members with low disks, by name. */
    private volatile List<String> low = List.of();

    private volatile Optional<LowDisk> lowest = Optional.empty();

    private long refreshedAt;
    private int answered;

    private record Report(boolean low, boolean veryLow, long at) {}

    /**
     * @param self the name of this node
     * @param others requests the identities of all other nodes that respond; may block for some seconds
     * @param nanos the monotonic clock
     */
    public MemberDisks(String self, DiskGuard own, Supplier<List<Identity>> others, LongSupplier nanos) {
        this.self = self;
        this.own = own;
        this.others = others;
        this.nanos = nanos;
        this.refreshedAt = nanos.getAsLong();
    }

    /**
     * Refreshes only if a disk was low or an answer was missing, or after 30 seconds. So the connections to the members
     * stay usable. The caller must know that all members have room.
     *
     * @param members the number of other members
     */
    void refreshRarely(int members) {
        if (!low.isEmpty() || answered < members || nanos.getAsLong() - refreshedAt >= KEPT_NANOS) {
            refresh();
        }
    }

    /** Requests the reports of the other members once. Blocks until each has answered or its deadline has passed. */
    void refresh() {
        refreshedAt = nanos.getAsLong();
        List<Identity> answers = others.get();
        answered = answers.size();
        for (Identity identity : answers) {
            if (identity.getState() == NodeState.MEMBER) {
                reports.put(
                        identity.getNode(),
                        new Report(identity.getDiskLow(), identity.getDiskVeryLow(), nanos.getAsLong()));
            } else {
                reports.remove(identity.getNode());
            }
        }
        note();
    }

    private void note() {
        long now = nanos.getAsLong();
        reports.values().removeIf(report -> now - report.at() > KEPT_NANOS);
        List<String> before = low;
        List<String> found = reports.entrySet().stream()
                .filter(report -> report.getValue().low())
                .map(Map.Entry::getKey)
                .toList();
        low = found;
        lowest = reports.entrySet().stream()
                .filter(report -> report.getValue().low())
                .map(report -> new LowDisk(report.getKey(), report.getValue().veryLow()))
                .reduce((first, next) -> next.isVeryLow() && !first.isVeryLow() ? next : first);
        if (!found.equals(before)) {
            LOG.warn("members with low disks changed now={} before={}", found, before);
        }
    }

    /** Removes all reports, because this node does not lead. */
    void clear() {
        reports.clear();
        low = List.of();
        lowest = Optional.empty();
    }

    /** Returns a member with a very low disk, or else with a low one, this node first; or empty. Never blocks. */
    public Optional<LowDisk> lowDisk() {
        Optional<LowDisk> other = lowest;
        boolean isOwn = own.isVeryLow()
                || (own.isLow() && other.filter(LowDisk::isVeryLow).isEmpty());
        return isOwn ? Optional.of(new LowDisk(self, own.isVeryLow())) : other;
    }

    /** Returns all members that reported a low disk, this node first. */
    public List<String> lowNodes() {
        List<String> nodes = new ArrayList<>(low);
        if (own.isLow()) {
            nodes.add(0, self);
        }
        return nodes;
    }
}
