// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.statemachine.store.Position;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;

/** Restored state that becomes the first snapshot of a new cluster. The other nodes receive it from the leader. */
public final class Seed {
    /** Name of the folder, within the data folder, that contains the snapshot until Raft starts. */
    public static final String FOLDER = "seed";

    private Seed() {}

    /** Writes the state of a store durably as a snapshot into an existing folder. */
    public static void write(Store store, Position position, Path folder) throws IOException {
        Path snapshot = folder.resolve(SnapshotFolder.name(TermIndex.valueOf(position.term(), position.index())));
        store.checkpoint(snapshot);
        FileTrees.sync(snapshot);
        FileTrees.syncEntry(folder);
    }

    /** Returns the index of the snapshot in the folder; -1 if there is none. */
    public static long index(Path folder) throws IOException {
        return SnapshotFolder.latestIn(folder).getIndex();
    }

    /**
     * Moves the seed, if there is one, to the snapshots. Ratis deletes snapshots when it formats a storage, so this
     * method first makes the formatted storage durable.
     */
    static void plant(Path folder, RaftStorage storage) throws IOException {
        TermIndex at = SnapshotFolder.latestIn(folder);
        if (at.getIndex() >= 0) {
            Path snapshots = Files.createDirectories(
                    storage.getStorageDir().getStateMachineDir().toPath());
            FileTrees.sync(storage.getStorageDir().getCurrentDir().toPath());
            FileTrees.syncEntry(snapshots.resolve(".."));
            FileTrees.syncEntry(snapshots.resolve("../.."));
            String name = SnapshotFolder.name(at);
            Files.move(folder.resolve(name), snapshots.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            FileTrees.syncEntry(snapshots);
            FileTrees.syncEntry(folder);
        }
        Files.deleteIfExists(folder);
    }
}
