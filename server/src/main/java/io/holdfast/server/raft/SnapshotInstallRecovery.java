// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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

    private SnapshotInstallRecovery() {}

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

    /**
     * Deletes the folders of attempts to install a snapshot, except the latest one, which may be in use. Ratis creates
     * a folder for each attempt, and keeps it if the attempt fails, so repeated attempts would fill a disk that is
     * nearly full. May be called while Ratis runs.
     */
    static void deleteAbandoned(Path groupFolder) throws IOException {
        Map<Path, FileTime> attempts = attempts(groupFolder);
        for (Path attempt : attempts.keySet()) {
            if (!isLatest(attempt, attempts)) {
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
    static void syncReceived(Path groupFolder) throws IOException {
        Map<Path, FileTime> attempts = attempts(groupFolder);
        for (Path attempt : attempts.keySet()) {
            if (isLatest(attempt, attempts)) {
                FileTrees.sync(attempt.resolve(SnapshotFolder.name(SnapshotFolder.checkLatestIn(attempt))));
                FileTrees.syncEntry(attempt);
            }
        }
    }

    private static boolean isLatest(Path attempt, Map<Path, FileTime> attempts) {
        return Collections.max(attempts.values()).equals(attempts.get(attempt));
    }

    /** Returns the folders of the attempts to install a snapshot, with the times at which they began. */
    private static Map<Path, FileTime> attempts(Path groupFolder) throws IOException {
        Path received = groupFolder.resolve(RECEIVED);
        Map<Path, FileTime> attempts = new HashMap<>();
        if (!Files.isDirectory(received)) {
            return attempts;
        }
        try (Stream<Path> entries = Files.list(received)) {
            for (Path attempt : entries.toList()) {
                if (attempt.getFileName().toString().startsWith(ATTEMPT)) {
                    attempts.put(attempt, Files.getLastModifiedTime(attempt)); // Ratis adds one folder in it, at once
                }
            }
        }
        return attempts;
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
