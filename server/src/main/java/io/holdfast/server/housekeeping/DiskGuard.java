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
    private volatile boolean lacksRoomToCompact;
    private boolean wasLow;

    public DiskGuard(NodeConfig.Disk config, Path folder, FatalErrorHandler fatalErrors) {
        this.config = config;
        this.folder = folder;
        this.fatalErrors = fatalErrors;
        check();
    }

    /** Returns whether commands that make the state grow must be refused. */
    public boolean isLow() {
        return low || lacksRoomToCompact;
    }

    /** Returns whether large overwrites must be refused too. */
    public boolean isVeryLow() {
        return veryLow || lacksRoomToCompact;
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

    /** Counts the disk as very low meanwhile. Further writes would enlarge the compaction, and reduce its room. */
    void setLacksRoomToCompact(boolean lacksRoom) {
        lacksRoomToCompact = lacksRoom;
    }

    void check() {
        long free = freeBytes();
        if (free < config.critical()) {
            String cause = "the disk of " + folder + " has " + free + " bytes left, less than disk.critical";
            fatalErrors.stop(cause + "; enlarge it or remove other files, and start the node again", null);
        }
        low = free < config.low();
        veryLow = low && free / 2 < config.critical();
        if (isLow() != wasLow) {
            wasLow = !wasLow;
            LOG.warn("free disk space changed folder={} free={} low={}", folder, free, wasLow);
        }
    }
}
