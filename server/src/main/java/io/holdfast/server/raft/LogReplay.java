// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.LogEntryParser;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/** Computes the state of a stopped node from its latest snapshot and its log, without Raft. */
public final class LogReplay {
    private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf("16MB");

    private LogReplay() {}

    /**
     * Creates a store with the state after an entry. The node's files do not show which entries were committed, so
     * this method applies uncommitted entries too. The log must have passed {@link LogCheck}.
     *
     * @param lastIndex the last entry to apply, if the log has it
     * @param target a new folder on the volume of the data folder
     */
    public static Store open(RaftGroupId cluster, Path dataFolder, long lastIndex, Path target) throws IOException {
        GroupFolder group = GroupFolder.of(cluster, dataFolder);
        TermIndex snapshot = SnapshotFolder.latestIn(group.snapshots());
        if (snapshot.getIndex() >= 0) {
            FileTrees.linkStore(group.snapshots().resolve(SnapshotFolder.name(snapshot)), target);
        }
        Store store = RocksStore.open(target);
        try (Kernel kernel = new Kernel(store)) {
            for (LogSegmentPath segment : segments(group.log())) {
                for (LogEntryProto entry : entries(segment)) {
                    long index = entry.getIndex();
                    if (entry.hasStateMachineLogEntry() && index > kernel.appliedIndex() && index <= lastIndex) {
                        byte[] data =
                                entry.getStateMachineLogEntry().getLogData().toByteArray();
                        kernel.apply(index, entry.getTerm(), LogEntryParser.parse(index, data), ApplyListener.NONE);
                    }
                }
            }
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private static List<LogSegmentPath> segments(Path log) throws IOException {
        try (Stream<Path> files = Files.list(log)) {
            return files.map(LogSegmentPath::matchLogSegment)
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                    .toList();
        }
    }

    private static List<LogEntryProto> entries(LogSegmentPath segment) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        LogSegment.readSegmentFile(
                segment.getPath().toFile(),
                segment.getStartEnd(),
                MAX_ENTRY,
                RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION,
                null,
                entries::add);
        return entries;
    }
}
