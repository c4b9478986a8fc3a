// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps segments of the log open while Ratis purges them.
 *
 * <p>Ratis deletes segments on the thread that writes the log, and nothing is committed meanwhile. Deleting an open
 * file removes only its name. The file system frees the pages and blocks, which takes most of the time, in {@link
 * #close()}.
 */
final class RetainedSegments implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RetainedSegments.class);

    /** Maximum number of file descriptors to use: enough for a log of 2 GiB. */
    private static final int MAX_FILES = 128;

    private final List<FileChannel> files = new ArrayList<>();

    private RetainedSegments() {}

    /** Opens the closed segments in a folder. A failure only makes the purge slower, so this method ignores it. */
    static RetainedSegments in(Path folder) {
        RetainedSegments retained = new RetainedSegments();
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(folder, "log_[0-9]*")) {
            for (Path segment : segments) {
                if (retained.files.size() < MAX_FILES) {
                    retained.files.add(FileChannel.open(segment));
                }
            }
        } catch (IOException e) {
            LOG.debug("segments not retained folder={}", folder, e);
        }
        return retained;
    }

    /** Returns the number of open files. */
    long count() {
        return files.stream().filter(FileChannel::isOpen).count();
    }

    @Override
    public void close() {
        for (FileChannel file : files) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.warn("segment not closed cause={}", e.toString());
            }
        }
    }
}
