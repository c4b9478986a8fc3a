// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Checks the volumes of a data folder. */
final class Volumes {
    /** Depth of the deepest folders that can be separate volumes: {@code raft/<group>/sm}. */
    private static final int DEPTH = 3;

    /** Folder in the root of a volume that belongs to the file system. Only root can read it. */
    static final String LOST_AND_FOUND = "lost+found";

    private Volumes() {}

    /**
     * Requires that the whole data folder is on one volume. Snapshots are hard links to the files of the store, an
     * installed snapshot is renamed to its place, and {@code disk.low} refers to the free space of one volume.
     */
    static void requireOne(Path dataFolder) throws IOException, NodeStartException {
        FileStore expected = Files.getFileStore(dataFolder);
        for (Path part : parts(dataFolder, DEPTH)) {
            FileStore found = Files.getFileStore(part);
            if (!found.equals(expected)) {
                throw new NodeStartException(
                        "the data folder " + dataFolder + " is on the volume " + expected + ", but its part "
                                + dataFolder.relativize(part) + " is on " + found
                                + "; move the part to the volume of the data folder, or the whole data folder to"
                                + " another volume");
            }
        }
    }

    /** Returns the folders in the data folder, including symbolic links to folders, but without their content. */
    private static List<Path> parts(Path folder, int depth) throws IOException {
        List<Path> parts = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (Path entry : entries) {
                if (!entry.endsWith(LOST_AND_FOUND)) {
                    parts.add(entry);
                    if (depth > 1 && !Files.isSymbolicLink(entry) && Files.isReadable(entry)) {
                        parts.addAll(parts(entry, depth - 1));
                    }
                }
            }
        }
        return parts;
    }
}
