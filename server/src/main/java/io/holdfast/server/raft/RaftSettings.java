// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.transport.SocketRpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Settings of Ratis. A comment gives the reason for each value that differs from the default. */
final class RaftSettings {
    private static final int MEBI = 1 << 20;

    private RaftSettings() {}

    static RaftProperties of(NodeConfig config, Path storage) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(storage.toFile()));
        // The default, gRPC, takes more threads and more processor time for each entry.
        RaftConfigKeys.Rpc.setType(properties, new SocketRpc());
        elections(properties, config.raft());
        log(properties, config.raft(), config.limits().memory().logCacheBytes());
        snapshots(properties);
        if (config.raft().disposable()) {
            RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, true);
        }
        return properties;
    }

    private static void elections(RaftProperties properties, NodeConfig.Raft raft) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, duration(raft.electionMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, duration(raft.electionMax()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, duration(raft.electionMin()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, duration(raft.electionMax()));
        // By default, a leader that stepped down does not stand for election again for 10 s.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, duration(raft.electionMax()));
        // By default, Ratis reports a member that does not respond only after one minute.
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, duration(raft.electionMax()));
        // By default, Ratis closes its server for good after the process was paused for a minute, but the process
        // continues.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(1, TimeUnit.HOURS));
    }

    private static void log(RaftProperties properties, NodeConfig.Raft raft, long cacheBytes) {
        // By default, each commit appends one more entry that records the commit index.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Both settings would lose acknowledged entries in a crash.
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        // Ratis purges only whole segments, so small segments keep the log short.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(16 * MEBI));
        // By default, the thread of the log writes and syncs 4 MiB of zeros at a time, and commits wait for it.
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(MEBI / 4));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 3);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(cacheBytes));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(4 * MEBI));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(8 * MEBI));
        // By default, appends of two streams may be reordered. An append that fails for this reason makes all later
        // ones of that follower fail until the follower restarts (ServerImplUtils.NavigableIndices).
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        // The gateway is the only writer, with few entries in flight. The remaining requests are for changes of
        // members.
        RaftServerConfigKeys.Write.setElementLimit(properties, Math.max(64, 4 * raft.entriesInFlight()));
        // Each node keeps one record per entry for this time. The kernel itself detects commands that are sent again.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    }

    private static void snapshots(RaftProperties properties) {
        // SnapshotSchedule requests snapshots. It uses more information than the number of entries.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        // KeptLog decides what is purged. Ratis can only keep a number of entries, whatever their size.
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, 0);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // A follower holds its lock while it writes a chunk.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(MEBI));

        RaftServerConfigKeys.setStagingTimeout(properties, TimeDuration.valueOf(60, TimeUnit.SECONDS));
    }

    private static TimeDuration duration(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
