// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.CheckpointCheck;
import io.holdfast.statemachine.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots of one node. Each is a folder {@code snapshot_<term>_<index>} with RocksDB files, in Ratis' folder for the
 * state machine. When Ratis installs a snapshot from the leader, it replaces the folder of the state machine.
 */
final class SnapshotFolder implements StateMachineStorage {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFolder.class);
    private static final Pattern NAME = Pattern.compile("snapshot_(\\d+)_(\\d+)");
    private static final String UNFINISHED = "unfinished";
    private static final String DIGEST = ".md5";
    /**
     * Number of snapshots to keep: the latest one, and one that may be in transfer to another node. New snapshots are
     * postponed during a transfer; if two are taken nevertheless, Ratis starts again with the latest one.
     */
    private static final int KEPT = 2;

    /**
     * Number of entries by which a state of cluster version 1 may be behind its name. The first release named a
     * snapshot after the last entry of any type, and the state does not count entries with members.
     */
    private static final int FIRST_RELEASE_ENTRIES = 64;

    final SnapshotInstallRecovery installs = new SnapshotInstallRecovery();

    private @Nullable Path folder;
    private volatile @Nullable FileListSnapshotInfo latest;
    /** Complete snapshot that Ratis has not received yet. */
    private final AtomicReference<@Nullable FileListSnapshotInfo> unannounced = new AtomicReference<>();

    @Override
    public void init(RaftStorage storage) throws IOException {
        folder = storage.getStorageDir().getStateMachineDir().toPath();
        Files.createDirectories(folder());
        deleteUnfinished();
        refresh();
    }

    @Override
    public void format() {}

    @Override
    public @Nullable FileListSnapshotInfo getLatestSnapshot() {
        return latest;
    }

    private void deleteUnfinished() throws IOException {
        try (Stream<Path> entries = Files.list(folder())) {
            for (Path entry : entries.toList()) {
                if (entry.getFileName().toString().startsWith(UNFINISHED)) {
                    FileTrees.delete(entry);
                }
            }
        }
    }

    /** Reads the snapshots in the folder again. */
    void refresh() throws IOException {
        List<Path> snapshots = snapshots();
        unannounced.set(null);
        latest = snapshots.isEmpty() ? null : info(snapshots.get(snapshots.size() - 1));
    }

    /** Checks a snapshot that Ratis has received and is about to install, and makes it durable. */
    void syncReceived() throws IOException {
        installs.syncReceived(folder().resolve("..").normalize());
    }

    /** Makes the new name of an installed snapshot durable. Ratis does not sync the folders that it moves. */
    void syncInstalled() throws IOException {
        FileTrees.syncEntry(folder().resolve(".."));
    }

    /** Returns the folder of the latest snapshot; null if there is none. */
    @Nullable
    Path latestFolder() {
        FileListSnapshotInfo snapshot = latest;
        return snapshot == null ? null : path(snapshot.getTermIndex());
    }

    /**
     * Takes a durable snapshot. {@link #announce()} makes it the latest one. An earlier one that was not announced is
     * deleted. A failed attempt deletes its files at once, because the next attempt and the log need the space on a
     * disk that is nearly full. One thread at a time takes snapshots.
     *
     * @param write writes the state to files in a new folder, and returns the last entry that the files contain
     * @return the last entry that the snapshot contains
     */
    TermIndex take(Function<Path, TermIndex> write) throws IOException {
        Path unfinished = folder().resolve(UNFINISHED);
        FileTrees.delete(unfinished);
        try {
            TermIndex at = write.apply(unfinished);
            finish(unfinished, at);
            return at;
        } catch (IOException | RuntimeException e) {
            try {
                deleteUnfinished();
            } catch (IOException left) {
                e.addSuppressed(left); // the next start deletes it
            }
            throw e;
        }
    }

    private void finish(Path unfinished, TermIndex at) throws IOException {
        if (isAt(unannounced.get(), at) || isAt(latest, at)) {
            FileTrees.delete(unfinished); // the same state exists; its snapshot may be in transfer to another node
            return;
        }
        FileTrees.sync(unfinished);
        Path finished = path(at);
        FileTrees.delete(finished);
        Files.move(unfinished, finished, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.syncEntry(folder());
        FileListSnapshotInfo replaced = unannounced.getAndSet(info(finished));
        if (replaced != null) {
            FileTrees.delete(path(replaced.getTermIndex()));
        }
    }

    private static boolean isAt(@Nullable FileListSnapshotInfo snapshot, TermIndex at) {
        return snapshot != null && snapshot.getTermIndex().equals(at);
    }

    /**
     * Makes the snapshot that was taken last the latest one. Returns false if there is none, or if it already is the
     * latest one. Any thread may call this method; it does not block.
     */
    boolean announce() {
        FileListSnapshotInfo taken = unannounced.getAndSet(null);
        if (taken != null) {
            latest = taken;
        }
        return taken != null;
    }

    /**
     * Does nothing, because Ratis calls it on the thread that applies entries. {@link #deleteOld} deletes old
     * snapshots.
     */
    @Override
    public void cleanupOldSnapshots(@Nullable SnapshotRetentionPolicy policy) {}

    /** Deletes all snapshots but the last two. */
    void deleteOld() throws IOException {
        List<Path> snapshots = snapshots();
        for (Path old : snapshots.subList(0, Math.max(0, snapshots.size() - KEPT))) {
            LOG.info("deleting snapshot folder={}", old.getFileName());
            FileTrees.delete(old);
        }
    }

    /** Deletes all snapshots before the latest one. */
    void deleteEarlier() throws IOException {
        FileListSnapshotInfo kept = latest;
        for (Path old : snapshots()) {
            if (kept != null && at(old).getIndex() < kept.getIndex()) {
                FileTrees.delete(old);
            }
        }
    }

    /** Returns the last entry in the latest snapshot in Ratis' folder for the state machine. */
    static TermIndex latestIn(Path folder) throws IOException {
        List<Path> snapshots = Files.isDirectory(folder) ? snapshots(folder) : List.of();
        return snapshots.isEmpty() ? TermIndex.INITIAL_VALUE : at(snapshots.get(snapshots.size() - 1));
    }

    /**
     * Reads all files of the latest snapshot in a folder, and returns its last entry.
     *
     * @throws DamagedLogException if a file is damaged, or if the state is not at the entry in the snapshot's name
     */
    static TermIndex checkLatestIn(Path folder) throws IOException {
        TermIndex named = latestIn(folder);
        if (named.getIndex() < 0) {
            return named;
        }
        MetaRow meta;
        try {
            meta = CheckpointCheck.read(folder.resolve(name(named)));
        } catch (StoreException e) {
            throw new DamagedLogException("its " + name(named) + " cannot be read (" + e.getMessage() + ")", e);
        }
        long behind = named.getIndex() - meta.getAppliedIndex();
        boolean isExact = behind == 0 && meta.getAppliedTerm() == named.getTerm();
        boolean isOfFirstRelease = meta.getVersion() <= ClusterVersions.FIRST && meta.getAppliedIndex() > 0;
        if (!isExact && !(isOfFirstRelease && behind > 0 && behind <= FIRST_RELEASE_ENTRIES)) {
            throw new DamagedLogException("its " + name(named) + " has the state after entry " + meta.getAppliedIndex()
                    + " of term " + meta.getAppliedTerm());
        }
        return named;
    }

    private List<Path> snapshots() throws IOException {
        return snapshots(folder());
    }

    /** Returns all snapshots, oldest first. */
    private static List<Path> snapshots(Path folder) throws IOException {
        List<Path> snapshots = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                if (NAME.matcher(entry.getFileName().toString()).matches()) {
                    snapshots.add(entry);
                }
            }
        }
        snapshots.sort(Comparator.comparingLong(path -> at(path).getIndex()));
        return snapshots;
    }

    private static FileListSnapshotInfo info(Path snapshot) throws IOException {
        List<FileInfo> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(snapshot)) {
            entries.filter(file -> !file.toString().endsWith(DIGEST))
                    .sorted()
                    .forEach(file -> files.add(new FileInfo(file, null)));
        }
        return new FileListSnapshotInfo(files, at(snapshot));
    }

    private static TermIndex at(Path snapshot) {
        Matcher name = NAME.matcher(snapshot.getFileName().toString());
        if (!name.matches()) {
            throw new IllegalArgumentException(snapshot + "is not a snapshot");
        }
        return TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
    }

    private Path path(TermIndex at) {
        return folder().resolve(name(at));
    }

    static String name(TermIndex at) {
        return "snapshot_" + at.getTerm() + "_" + at.getIndex();
    }

    private Path folder() {
        Path path = folder;
        if (path == null) {
            throw new IllegalStateException("init must be called before the folder of the snapshots is used");
        }
        return path;
    }
}
