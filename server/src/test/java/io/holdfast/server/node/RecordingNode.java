// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.holdfast.protocol.v1.BackupHeader;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.raft.LeadershipListener;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.raft.RaftObservers;
import io.holdfast.server.raft.ReplicatedLog;
import io.holdfast.server.raft.StateListener;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.ratis.protocol.RaftGroupId;

/** The only node of the cluster "recorded". It has no gateway, so its log has exactly the entries of the caller. */
final class RecordingNode implements AutoCloseable {
    private final CompletableFuture<ReplicatedLog> log = new CompletableFuture<>();
    private final Path folder;
    private final NodeConfig config;
    private final DataFolder data;
    private final Path group;
    private final RaftNode raft;
    private String lastSnapshot = "";
    private String snapshotBefore = "";

    RecordingNode(Path folder) throws IOException, NodeStartException {
        this.folder = folder;
        this.config = Configs.of("recorded", folder, 1).node("n1");
        this.data = DataFolder.open(config);
        List<String> peers = List.of(data.peerId().toString());
        data.joined(ClusterIds.formedBy(peers), peers, 0);
        RaftGroupId id = ClusterIds.group(config.cluster(), data.cluster());
        this.group = data.path().resolve("raft").resolve(id.getUuid().toString());
        this.raft = RaftNode.start(
                config,
                Optional.empty(),
                new RaftNode.Member(
                        id,
                        data.peerId(),
                        List.of(PeerIds.peer(
                                data.peerId(),
                                config.self().raft().toString(),
                                config.self().client().toString())),
                        data.path()),
                () -> Long.MAX_VALUE,
                new RaftObservers(
                        (reason, cause) -> log.obtrudeException(new AssertionError(reason, cause)),
                        new Listener(),
                        StateListener.NONE,
                        new ApplyMetrics(new SimpleMeterRegistry())));
    }

    /** Appends an entry, and waits until it is applied. */
    void append(LogEntry entry) throws Exception {
        log.get(1, MINUTES).append(new LogBatch(entry, new Listener())).get(1, MINUTES);
    }

    /** Takes a snapshot, and copies it to the folder {@code snapshots}. */
    void snapshot() throws Exception {
        snapshotBefore = lastSnapshot;
        lastSnapshot = "snapshot_1_" + raft.snapshots().take().get(1, MINUTES);
        copy(lastSnapshot, group.resolve("sm"), folder.resolve("snapshots"));
    }

    private static void copy(String snapshot, Path from, Path to) throws IOException {
        Path target = Files.createDirectories(to.resolve(snapshot));
        try (Stream<Path> files = Files.list(from.resolve(snapshot))) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(file.getFileName()));
            }
        }
    }

    void backup() throws IOException {
        try (StateCursor state = raft.state().openCursor();
                OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("state.backup")))) {
            BackupHeader header = BackupHeader.newBuilder()
                    .setCluster(config.cluster())
                    .setClusterId(data.cluster())
                    .setNode(config.self().name())
                    .setIndex(state.appliedIndex())
                    .setRevision(state.revision())
                    .setTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                    .setClusterVersion(state.version())
                    .build();
            BackupFile.write(header, state, out);
        }
    }

    /** Stops the node. Its data folder keeps the snapshot before the last one, so that a start applies entries. */
    @Override
    public void close() throws IOException {
        raft.close();
        data.close();
        FileTrees.delete(data.path().resolve("store"));
        FileTrees.delete(group.resolve("sm"));
        copy(snapshotBefore, folder.resolve("snapshots"), group.resolve("sm"));
    }

    private final class Listener implements LeadershipListener, LogBatch.Listener {
        @Override
        public void leadershipGained(long term, Kernel kernel, ReplicatedLog gained) {
            log.complete(gained);
        }

        @Override
        public void leadershipLost(long term) {}

        @Override
        public void onCommitted() {}

        @Override
        public void applied(ApplyResult applied) {}

        @Override
        public void confirmed() {}

        @Override
        public void onPosition(int position, ReadContext context) {}
    }
}
