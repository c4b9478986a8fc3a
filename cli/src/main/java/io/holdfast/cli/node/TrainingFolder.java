// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * Temporary files of an {@link ArchiveBuild}. A file beside the archives names their folder, so that the next build
 * deletes what a killed one has left. The caller must hold the lock of the archive.
 */
final class TrainingFolder {
    private static final String PREFIX = "holdfast-training-";

    private final Path path;
    private final Path pointer;
    private final List<Path> results;

    private TrainingFolder(Path path, Path pointer, List<Path> results) {
        this.path = path;
        this.pointer = pointer;
        this.results = results;
    }

    /** @param results the files that the build replaces at its end */
    static TrainingFolder create(ClassArchive archive, List<Path> results) throws IOException {
        Path pointer = Path.of(archive.file() + ".training");
        try {
            Path left = Path.of(Files.readString(pointer));
            if (String.valueOf(left.getFileName()).startsWith(PREFIX)) {
                new TrainingFolder(left, pointer, results).delete();
            }
        } catch (IOException | InvalidPathException e) {
            // The last build has cleaned up, its files belong to another user, or a crash has damaged the pointer.
        }
        Path path = Files.createTempDirectory(PREFIX).toAbsolutePath();
        Files.deleteIfExists(pointer);
        Files.writeString(pointer, path.toString());
        return new TrainingFolder(path, pointer, results);
    }

    Path path() {
        return path;
    }

    /** Returns the temporary name of a result. It is beside the result, so that a move is atomic. */
    Path next(Path result) {
        return Path.of(result + "." + path.getFileName());
    }

    /** Also deletes the unfinished results of other builds. A conversion can outlast a kill of its parent. */
    void delete() throws IOException {
        for (Path result : results) {
            Path folder = result.resolveSibling(".");
            if (Files.isDirectory(folder)) {
                try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(folder, "*." + PREFIX + "*")) {
                    for (Path file : unfinished) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
        FileTrees.delete(path);
        Files.deleteIfExists(pointer);
    }
}
