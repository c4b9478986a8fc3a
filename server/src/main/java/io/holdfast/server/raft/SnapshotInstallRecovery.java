// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.util.function.CheckedSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the folders of a node that ended while a snapshot was being installed. Ratis receives a snapshot in {@code
 * tmp}, renames the folder of the existing snapshots ({@code sm.tmp…}), and then moves the received snapshot to its
 * place. Ratis does not check these folders at a start. A node that ended between the two moves would have a log that
 * begins after a snapshot, but no snapshot, and could never apply an entry again.
 */
final class SnapshotInstallRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstallRecovery.class);
    private static final String SNAPSHOTS = "sm";
    private static final String ASIDE = "sm.tmp";
    private static final String RECEIVED = "tmp";
    private static final String ATTEMPT = "snapshot-";

    /** Folder name of the attempt that has sent the last chunk. A deposed leader may have sent it. */
    private volatile String receiving = "";

    /** Folder name of the attempt that began last. The times of files cannot show it, because the clock may step. */
    private volatile String latest = "";

    /** Repairs the folder of the Raft group. Ratis must not have opened it. */
    static void repair(Path groupFolder) throws IOException {
        if (!Files.isDirectory(groupFolder)) {
            return;
        }
        Path snapshots = groupFolder.resolve(SNAPSHOTS);
        for (Path aside : aside(groupFolder)) {
            if (Files.exists(snapshots)) {
                FileTrees.delete(aside);
            } else {
                LOG.warn("snapshot installation interrupted; using the earlier snapshots");
                Files.move(aside, snapshots);
                FileTrees.syncEntry(groupFolder);
            }
        }
        FileTrees.delete(groupFolder.resolve(RECEIVED));
    }

    /** Lets Ratis write a chunk of the attempt with this id. Calls must not overlap. */
    <T> T receive(Path groupFolder, String id, CheckedSupplier<T, IOException> write) throws IOException {
        receiving = ATTEMPT + id;
        Path attempt = groupFolder.resolve(RECEIVED).resolve(receiving);
        boolean isNew = !Files.exists(attempt);
        try {
            return write.get();
        } finally {
            if (isNew && Files.exists(attempt)) {
                latest = receiving;
            }
        }
    }

    /**
     * Deletes the folders of attempts to install a snapshot, except the latest one, which may be in use. Ratis creates
     * a folder for each attempt, and keeps it if the attempt fails, so repeated attempts would fill a disk that is
     * nearly full. May be called while Ratis runs.
     */
    void deleteAbandoned(Path groupFolder) throws IOException {
        for (Path attempt : attempts(groupFolder)) {
            if (!attempt.endsWith(receiving) && !attempt.endsWith(latest)) {
                LOG.info("deleting abandoned snapshot installation folder={}", attempt);
                FileTrees.delete(attempt);
            }
        }
    }

    /**
     * Checks the snapshot that Ratis has received, and makes it durable. Ratis deletes the earlier snapshots and the
     * log next, and syncs nothing itself.
     *
     * @throws DamagedLogException if the leader has sent a damaged snapshot
     */
    void syncReceived(Path groupFolder) throws IOException {
        for (Path attempt : attempts(groupFolder)) {
            if (attempt.endsWith(receiving)) {
                FileTrees.sync(attempt.resolve(SnapshotFolder.name(SnapshotFolder.checkLatestIn(attempt))));
                FileTrees.syncEntry(attempt);
            }
        }
    }

    /** Returns the folders of the attempts to install a snapshot. */
    private static List<Path> attempts(Path groupFolder) throws IOException {
        Path received = groupFolder.resolve(RECEIVED);
        if (!Files.isDirectory(received)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(received)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith(ATTEMPT))
                    .toList();
        }
    }

    /** Returns the renamed folders, newest first. */
    private static List<Path> aside(Path groupFolder) throws IOException {
        try (Stream<Path> entries = Files.list(groupFolder)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith(ASIDE))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }
}
