// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.raft.LogMark;
import io.holdfast.server.raft.LogReplay;
import io.holdfast.server.raft.Seed;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.SnapshotView;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * Prepares the data folder of a stopped node, so that it forms a new cluster with an earlier state ({@code
 * docs/design/recovery.md}). The other nodes start with empty folders.
 *
 * <p>The state moves through three folders by atomic renames: it is built, it is staged while the identity changes,
 * and then it is the {@link Seed}. So both operations can be repeated after a crash.
 */
public final class NewCluster {
    private static final String BUILDING = "seed.building";
    private static final String STAGED = "seed.staged";
    private static final String ARCHIVE = "before-recovery-";

    private final NodeConfig config;
    private final Instant now;
    private final Path data;
    private final Path building;
    private final Path staged;

    /** @param now the present time; revisions continue at its microseconds since 1970 */
    public NewCluster(NodeConfig config, Instant now) {
        this.config = config;
        this.now = now;
        this.data = config.self().data().toAbsolutePath();
        this.building = data.resolve(BUILDING);
        this.staged = data.resolve(STAGED);
    }

    static void requireNotInterrupted(Path data) throws NodeStartException {
        if (Files.exists(data.resolve(STAGED))) {
            throw new NodeStartException("a restore or recovery of " + data + " was interrupted; run it again");
        }
    }

    /**
     * Restores a backup into an empty data folder.
     *
     * @throws NodeStartException if the folder is not empty or in use, or if the clock is behind
     * @throws IOException if the backup is damaged; the folder stays empty then
     */
    @SuppressWarnings("try") // the lock is only held
    public BackupFile.Summary restore(Path backup) throws IOException, NodeStartException {
        FileTrees.createPrivate(data);
        try (FolderLock lock = FolderLock.acquire(data)) {
            requireEmpty();
            DataFolder.loadLibrary(data);
            FileTrees.createPrivate(building);
            BackupFile.Summary summary;
            try (Store store = RocksStore.open(building.resolve("store"))) {
                summary = BackupFile.read(backup, store::write);
                if (now.isBefore(Instant.parse(summary.header().getTime()))) {
                    throw clockIsBehind("the backup is from " + summary.header().getTime());
                }
                stage(store);
            } finally {
                FileTrees.delete(building);
            }
            finish();
            return summary;
        }
    }

    /** Removes the remains of an interrupted restore, and refuses any other content. */
    private void requireEmpty() throws IOException, NodeStartException {
        List<String> remains =
                Files.exists(staged) ? List.of(DataFolder.IDENTITY, STAGED, BUILDING) : List.of(BUILDING);
        if (!remains.containsAll(DataFolder.content(data))) {
            throw new NodeStartException(
                    "the data folder " + data + " is not empty; move its content away, or configure another folder");
        }
        for (String name : remains) {
            FileTrees.delete(data.resolve(name));
        }
    }

    /**
     * Takes the state from the node's own snapshot and log. Returns the folder that has the previous files.
     *
     * @throws NodeStartException if the folder is in use or has no usable log, or if the clock is behind
     */
    @SuppressWarnings("try") // the lock is only held
    public Path recover() throws IOException, NodeStartException {
        if (Seed.index(data.resolve(Seed.FOLDER)) >= 0) {
            return data.resolve(ARCHIVE + Seed.index(data.resolve(Seed.FOLDER)));
        }
        if (!Files.exists(staged)) {
            stageOwnState();
        }
        try (FolderLock lock = FolderLock.acquire(data)) {
            FileTrees.delete(building);
            Path archive = FileTrees.createPrivate(data.resolve(ARCHIVE + Seed.index(staged)));
            for (String name : DataFolder.content(data)) {
                if (!name.equals(STAGED) && !name.startsWith(ARCHIVE) && !Files.exists(archive.resolve(name))) {
                    Files.move(data.resolve(name), archive.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                }
            }
            FileTrees.syncEntry(archive);
            finish();
            return archive;
        }
    }

    private void stageOwnState() throws IOException, NodeStartException {
        if (!LogMark.exists(data)) {
            throw new NodeStartException(
                    "the data folder " + data + " has no log; use another node, or restore a backup");
        }
        try (DataFolder folder = DataFolder.open(config)) {
            FileTrees.delete(building);
            FileTrees.createPrivate(building);
            RaftGroupId group = ClusterIds.group(config.cluster(), folder.cluster());
            try (Store store = LogReplay.open(group, data, Long.MAX_VALUE, building.resolve("store"))) {
                if (folder.peers().isEmpty()
                        || EntryApplier.meta(new SnapshotView(store)).getAppliedIndex() == 0) {
                    throw new NodeStartException(
                            config.self().name()
                                    + " has never received the whole state of its cluster; use another node, or restore a backup");
                }
                stage(store);
            }
        }
    }

    private void stage(Store store) throws IOException, NodeStartException {
        long revision = TimeUnit.MILLISECONDS.toMicros(now.toEpochMilli());
        if (revision <= EntryApplier.meta(new SnapshotView(store)).getRevision()) {
            throw clockIsBehind("the state was restored at a later time");
        }
        Path seed = FileTrees.createPrivate(building.resolve(Seed.FOLDER));
        Seed.write(store, RestoredState.prepare(store, revision, config.maxVersion()), seed);
        Files.move(seed, staged, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.syncEntry(data);
    }

    private NodeStartException clockIsBehind(String evidence) {
        return new NodeStartException("the clock of this machine shows " + now + ", but " + evidence
                + "; correct the clock, because fencing tokens continue from it");
    }

    private void finish() throws IOException {
        DataFolder.writeIdentity(config, data, config.self().name());
        Files.move(staged, data.resolve(Seed.FOLDER), StandardCopyOption.ATOMIC_MOVE);
        FileTrees.syncEntry(data);
    }
}
