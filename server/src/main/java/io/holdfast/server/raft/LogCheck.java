// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.raft.SegmentScan.Damage;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the Raft log of a node before Ratis opens it, and repairs its end after a crash ({@code
 * docs/design/recovery.md}).
 *
 * <p>Raft allows a node to lose only entries that it has not acknowledged. Ratis checks the entries that it finds, but
 * not whether entries are missing: it would start with an empty log, and vote. This class refuses a log that lacks
 * entries which the node has applied ({@link LogMark}).
 */
public final class LogCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);
    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

    /** File of the log. An open segment has no last entry yet. */
    private record Segment(Path file, long first, long last, boolean open) {}

    /** Open segment with its content. */
    private record Tail(Path file, SegmentScan scan) {}

    private final List<Tail> tails = new ArrayList<>();
    private final TermIndex snapshot;
    /** Segments with entries, without a hole between them. */
    private final List<Path> connected = new ArrayList<>();
    /** Segments that an installed snapshot has replaced, oldest first. Ratis cannot append after them. */
    private final List<Path> replaced = new ArrayList<>();

    private long first = Long.MAX_VALUE;
    /** Last entry in the segments that were read so far. */
    private TermIndex end = TermIndex.INITIAL_VALUE;

    private LogCheck(TermIndex snapshot) {
        this.snapshot = snapshot;
    }

    /**
     * Checks and repairs the log in a data folder. No process may use the folder.
     *
     * @param cluster the Raft group of the cluster
     * @throws DamagedLogException if the node must not start with this log; the log is unchanged then
     */
    public static void run(RaftGroupId cluster, Path dataFolder) throws IOException {
        GroupFolder group = GroupFolder.of(cluster, dataFolder);
        SnapshotInstallRecovery.repair(group.path());
        TermIndex mark = LogMark.read(dataFolder);
        LogCheck check = of(mark, SnapshotFolder.checkLatestIn(group.snapshots()), group.log());
        SnapshotFolder.checkLatestIn(dataFolder.resolve(Seed.FOLDER));
        RaftMetadata.check(group);
        if (check.hasGap()) {
            VoteGuard.restrict(dataFolder); // must run first: the repair removes the traces of the gap
        }
        if (Files.isDirectory(group.path())) {
            FileTrees.syncEntry(group.path()); // after a kill, the name of an installed snapshot may not be durable
        }
        check.repair();
        RaftMetadata.removeUnusableMembers(group);
        RaftMetadata.raiseTerm(group, Math.max(check.snapshot.getTerm(), check.end.getTerm()));
    }

    /** Returns whether a data folder has a snapshot, or a restored state that becomes one. */
    public static boolean hasSnapshot(RaftGroupId cluster, Path dataFolder) throws IOException {
        Path snapshots = GroupFolder.of(cluster, dataFolder).snapshots();
        return SnapshotFolder.latestIn(snapshots).getIndex() >= 0 || Seed.index(dataFolder.resolve(Seed.FOLDER)) >= 0;
    }

    /**
     * Reads the log.
     *
     * @param mark the last entry that the node is known to have applied
     * @param snapshot the last entry in the latest snapshot of the node
     */
    static LogCheck of(TermIndex mark, TermIndex snapshot, Path logFolder) throws IOException {
        LogCheck check = new LogCheck(snapshot);
        for (Segment segment : segments(logFolder)) {
            check.read(segment);
        }
        if (check.end.getIndex() < snapshot.getIndex() || check.end.getTerm() < snapshot.getTerm()) {
            check.replaceConnected();
        }
        if (check.first != Long.MAX_VALUE && check.first > snapshot.getIndex() + 1) {
            throw new DamagedLogException(
                    "it begins with entry " + check.first + ", but the snapshot before it ends with " + text(snapshot));
        }
        if (mark.getIndex() >= 0) {
            check.requireAllApplied(mark, logFolder);
        }
        return check;
    }

    /** Returns whether entries may be missing at the end of the log that the node has acknowledged and not applied. */
    boolean hasGap() {
        return tails.stream().anyMatch(tail -> tail.scan().damage() == Damage.GAP);
    }

    private static List<Segment> segments(Path logFolder) throws IOException {
        List<Segment> segments = new ArrayList<>();
        if (Files.isDirectory(logFolder)) {
            try (Stream<Path> files = Files.list(logFolder)) {
                for (Path file : files.toList()) {
                    Matcher closed = CLOSED.matcher(file.getFileName().toString());
                    Matcher open = OPEN.matcher(file.getFileName().toString());
                    if (closed.matches()) {
                        segments.add(new Segment(
                                file, Long.parseLong(closed.group(1)), Long.parseLong(closed.group(2)), false));
                    } else if (open.matches()) {
                        segments.add(new Segment(file, Long.parseLong(open.group(1)), -1, true));
                    }
                }
            }
        }
        segments.sort(Comparator.comparingLong(Segment::first));
        return segments;
    }

    private void read(Segment segment) throws IOException {
        try (FileChannel channel = FileChannel.open(segment.file())) {
            MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            SegmentScan scan = SegmentScan.of(bytes);
            boolean whole = segment.open()
                    ? scan.damage() != Damage.CORRUPT
                    : segment.first() + scan.entries() > segment.last();
            if (!whole) {
                throw new DamagedLogException("the entry " + (segment.first() + scan.entries()) + " in "
                        + segment.file().getFileName() + " cannot be read");
            }
            if (segment.open()) {
                tails.add(new Tail(segment.file(), scan));
            }
            if (scan.entries() > 0) {
                connect(segment);
                LogEntryProto entry = LogEntryProto.parseFrom(bytes.duplicate()
                        .position(SegmentScan.contentAt(bytes, scan.lastAt()))
                        .limit(scan.end() - SegmentScan.CHECKSUM_BYTES));
                end = TermIndex.valueOf(entry);
            }
        }
    }

    private void connect(Segment segment) throws DamagedLogException {
        long next = end.getIndex() + 1;
        if (!connected.isEmpty() && segment.first() > next) {
            if (segment.first() > snapshot.getIndex() + 1) {
                throw new DamagedLogException("it lacks the entries " + next + " to " + (segment.first() - 1));
            }
            replaceConnected();
        }
        connected.add(segment.file());
        first = Math.min(first, segment.first());
    }

    private void replaceConnected() {
        replaced.addAll(connected);
        connected.clear();
        first = Long.MAX_VALUE;
    }

    private static TermIndex max(TermIndex one, TermIndex other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    private void requireAllApplied(TermIndex mark, Path logFolder) throws DamagedLogException {
        TermIndex last = connected.isEmpty() ? snapshot : max(snapshot, end);
        if (last.compareTo(mark) < 0) {
            throw new DamagedLogException("it ends with " + text(last) + ", but the node has applied " + text(mark));
        }
        if (!Files.exists(logFolder.resolve(RaftMetadata.VOTES))) {
            throw new DamagedLogException("its file " + RaftMetadata.VOTES + " is missing");
        }
    }

    private static String text(TermIndex entry) {
        return entry.getIndex() < 0 ? "nothing" : "entry " + entry.getIndex() + " of term " + entry.getTerm();
    }

    /**
     * Truncates the log after the last whole entry, and syncs the rest. Ratis treats all entries that it reads as
     * durable, but after a kill they may be only in the page cache. Also completes the purge after an installed
     * snapshot.
     */
    void repair() throws IOException {
        for (Tail tail : tails) {
            try (FileChannel channel = FileChannel.open(tail.file(), StandardOpenOption.WRITE)) {
                if (tail.scan().damage() != Damage.NONE) {
                    LOG.warn(
                            "log truncated after a crash file={} at={} damage={}",
                            tail.file(),
                            tail.scan().end(),
                            tail.scan().damage());
                    channel.truncate(tail.scan().end());
                }
                channel.force(true);
            }
        }
        for (Path segment : replaced) {
            LOG.info("deleting segment that a snapshot has replaced file={}", segment);
            Files.delete(segment);
        }
    }
}
