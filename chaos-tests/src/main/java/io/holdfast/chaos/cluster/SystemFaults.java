// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Faults of the disk and of the wall clock of each node. {@code faults.c} injects them, and shares a mapped file with
 * this class. One thread controls it.
 */
public final class SystemFaults {

    // Offsets in struct control of faults.c.
    private static final int DISK = 0;
    private static final int DISK_CALLS = 8;
    private static final int CLOCK_OFFSET = 16;
    private static final int DRIFT_PERCENT = 24;
    private static final int DRIFT_SINCE = 32;
    private static final int CLOCK_CALLS = 40;
    private static final int SYNC_MILLIS = 48;
    private static final int FREE_BYTES = 56;
    private static final int BYTES = 64;

    /** Behaviour of the disk below a data folder. */
    public enum Disk {
        /** No fault. */
        HEALTHY(0),
        /** Writes fail with EIO. */
        WRITE_ERROR(1),
        /** Syncs fail with EIO. */
        SYNC_ERROR(2),
        /** Writes fail with ENOSPC. */
        FULL(3),
        /** Writes fail with EROFS. */
        READ_ONLY(4),
        /** Syncs are delayed; see {@link SystemFaults#delaySyncs}. */
        SLOW(5),
        /** Syncs block. */
        STALLED(6),
        /** Writes and syncs block. */
        FROZEN(7),
        /** The volume reports less free space; see {@link SystemFaults#setFreeSpace}. */
        LIMITED(8);

        private final int code;

        Disk(int code) {
            this.code = code;
        }
    }

    private final Path library;
    private final Map<String, ByteBuffer> controls = new HashMap<>();

    /**
     * Builds the library in that folder.
     *
     * @throws IOException if there is no C compiler
     */
    public SystemFaults(Path folder) throws IOException {
        library = NativeLibrary.compile("faults", folder);
    }

    /** Returns a plan whose nodes load the library before the others that the plan has. */
    public ClusterPlan watching(ClusterPlan plan) {
        return plan.withEnvironment(member -> {
            control(member.name());
            Map<String, String> variables = new HashMap<>(plan.environment().apply(member));
            variables.merge("LD_PRELOAD", library.toString(), (others, own) -> own + ":" + others);
            variables.put("FAULTS_WATCH", member.data() + "/");
            variables.put("FAULTS_CONTROL", file(member.name()).toString());
            return variables;
        });
    }

    public void setDisk(String node, Disk disk) {
        control(node).putLong(DISK_CALLS, 0).putLong(DISK, disk.code);
    }

    /** Makes each sync take that much longer. */
    public void delaySyncs(String node, int millis) {
        control(node).putLong(SYNC_MILLIS, millis);
        setDisk(node, Disk.SLOW);
    }

    /** Makes the volume report that many free bytes. Writes still succeed. */
    public void setFreeSpace(String node, long bytes) {
        control(node).putLong(FREE_BYTES, bytes);
        setDisk(node, Disk.LIMITED);
    }

    /** Returns the number of calls that the fault of the disk has affected. */
    public long diskCalls(String node) {
        return control(node).getLong(DISK_CALLS);
    }

    /** Shifts the wall clock from the real time, and lets it run faster or slower from now on. */
    public void setClock(String node, Duration offset, int driftPercent) {
        control(node)
                .putLong(DRIFT_SINCE, System.nanoTime())
                .putLong(DRIFT_PERCENT, driftPercent)
                .putLong(CLOCK_OFFSET, offset.toNanos());
    }

    /** Returns the number of wrong times that all nodes have read since the last healing. */
    public long clockCalls() {
        return controls.values().stream()
                .mapToLong(control -> control.getLong(CLOCK_CALLS))
                .sum();
    }

    /** Ends all faults. */
    public void heal() {
        controls.values()
                .forEach(control -> control.putLong(DISK, 0)
                        .putLong(DRIFT_PERCENT, 0)
                        .putLong(CLOCK_OFFSET, 0)
                        .putLong(CLOCK_CALLS, 0));
    }

    private ByteBuffer control(String node) {
        return controls.computeIfAbsent(node, absent -> {
            try (RandomAccessFile file = new RandomAccessFile(file(node).toFile(), "rw")) {
                return file.getChannel()
                        .map(FileChannel.MapMode.READ_WRITE, 0, BYTES)
                        .order(ByteOrder.nativeOrder());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Path file(String node) {
        return library.resolveSibling(node + ".control");
    }
}
