// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The folder of a test cluster: a temporary one, or one that the test has named and wants to keep. */
record ClusterFolder(Path path, boolean temporary) {

    /** Creates the folder. A folder that the test has named must be empty. */
    static ClusterFolder make(@Nullable Path named) {
        try {
            if (named == null) {
                return new ClusterFolder(Files.createTempDirectory("holdfast-test-"), true);
            }
            Files.createDirectories(named);
            try (Stream<Path> entries = Files.list(named)) {
                if (entries.findAny().isPresent()) {
                    throw new TestClusterException(
                            "The folder " + named
                                    + " is not empty. A test cluster starts without data: use an empty folder.",
                            null);
                }
            }
            return new ClusterFolder(named, false);
        } catch (IOException e) {
            throw new TestClusterException("The cluster's folder cannot be made: " + e, e);
        }
    }

    /** Removes its contents before another attempt. */
    void empty() {
        try (Stream<Path> paths = Files.walk(path)) {
            for (Path each : paths.sorted(Comparator.reverseOrder()).toList()) {
                if (!each.equals(path)) {
                    Files.deleteIfExists(each);
                }
            }
        } catch (IOException e) {
            throw new TestClusterException("The folder " + path + " cannot be emptied: " + e, e);
        }
    }

    /** Removes the folder if it is temporary. */
    void release() {
        if (!temporary) {
            return;
        }
        empty();
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new TestClusterException("The folder " + path + " cannot be removed: " + e, e);
        }
    }
}
