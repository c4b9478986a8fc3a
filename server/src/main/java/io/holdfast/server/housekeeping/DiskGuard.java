// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.raft.FatalErrorHandler;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the free space on the volume of the data folder. If the disk is full, Ratis cannot write its log, but does
 * not stop.
 */
public final class DiskGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);

    private final NodeConfig.Disk config;
    private final Path folder;
    private final FatalErrorHandler fatalErrors;
    private volatile @Nullable FileStore volume;
    private volatile boolean low;
    private volatile boolean veryLow;
    private volatile boolean compactionsPaused;

    public DiskGuard(NodeConfig.Disk config, Path folder, FatalErrorHandler fatalErrors) {
        this.config = config;
        this.folder = folder;
        this.fatalErrors = fatalErrors;
        check();
    }

    /** Returns whether commands that make the state grow must be refused. */
    public boolean isLow() {
        return low || compactionsPaused;
    }

    /** Returns whether the disk is low, and has less than twice the space at which this node stops. */
    public boolean isVeryLow() {
        return veryLow;
    }

    /** Returns the free bytes on the volume. */
    public long freeBytes() {
        try {
            FileStore store = volume;
            if (store == null) { // the look-up parses the table of all mounts
                store = Files.getFileStore(folder);
                volume = store;
            }
            return store.getUsableSpace();
        } catch (IOException e) {
            LOG.warn("free space unknown folder={} cause={}", folder, e.toString());
            return Long.MAX_VALUE;
        }
    }

    /** Returns the bytes that may be written before this node stops. */
    public long roomBytes() {
        return Math.max(0, freeBytes() - config.critical());
    }

    /** Counts the disk as low during a pause. Further writes would enlarge the compaction that has lacked room. */
    void setCompactionsPaused(boolean isPaused) {
        compactionsPaused = isPaused;
    }

    void check() {
        long free = freeBytes();
        if (free < config.critical()) {
            fatalErrors.stop("the disk of " + folder + " has " + free + " bytes left, less than disk.critical", null);
        }
        boolean wasLow = low;
        low = free < config.low();
        veryLow = low && free / 2 < config.critical();
        if (low != wasLow) {
            LOG.warn("free disk space changed folder={} free={} low={}", folder, free, low);
        }
    }
}
