// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import com.google.common.base.Strings;
import com.google.common.collect.Comparators;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Durable lower bound of the entries in a node's Raft log: the last entry that the node has applied, written every 100
 * ms to a file beside the log. A log or snapshot that ends before the mark has lost entries ({@link LogCheck}).
 *
 * <p>Applied entries are a lower bound, because Ratis commits an entry on a node only after the node's own log contains
 * it durably, and because no leader truncates committed entries. The file is overwritten in place, within one sector,
 * so after a power loss it has its new content or the previous one.
 *
 * <p>The mark is also written once a second if it has not changed. So a node without a leader, whose log is idle, knows
 * how long its syncs take and whether its disk hangs.
 */
public final class LogMark implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogMark.class);
    private static final String FILE = "log-mark";
    private static final long PERIOD_MILLIS = 100;
    private static final int PERIODS_PER_PROBE = 10;

    private final FileChannel file;
    private final Supplier<TermIndex> applied;
    private final ScheduledExecutorService schedule;
    private final DiskWaits waits;
    private TermIndex written;
    private int idlePeriods = PERIODS_PER_PROBE;

    private LogMark(FileChannel file, TermIndex written, Supplier<TermIndex> applied, String node, DiskWaits waits) {
        this.waits = waits;
        this.file = file;
        this.written = written;
        this.applied = applied;
        this.schedule = NodeThreads.scheduler("log-mark-" + node);
    }

    /** Returns whether the data folder has a mark. */
    public static boolean exists(Path dataFolder) {
        return Files.exists(dataFolder.resolve(FILE));
    }

    /**
     * Writes a mark that requires no entries, unless the data folder has a mark. The caller syncs the names in the data
     * folder.
     */
    public static void create(Path dataFolder) throws IOException {
        if (!exists(dataFolder)) {
            try (FileChannel file =
                    FileChannel.open(dataFolder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                write(file, TermIndex.INITIAL_VALUE);
            }
        }
    }

    /**
     * Returns the last entry that the node is known to have applied; {@link TermIndex#INITIAL_VALUE} if there is none.
     */
    static TermIndex read(Path dataFolder) throws IOException {
        String text = exists(dataFolder)
                // also for zeros, which a crash leaves in a new file
                ? Files.readString(dataFolder.resolve(FILE)).trim()
                : "";
        if (text.isEmpty()) {
            return TermIndex.INITIAL_VALUE;
        }
        try {
            String[] parts = text.split(" +", -1);
            return TermIndex.valueOf(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new DamagedLogException("its file " + FILE + " contains no term and index, but '" + text + "'", e);
        }
    }

    /**
     * Starts to write the mark every 100 ms, until it is closed.
     *
     * @param applied returns the last applied entry; a thread of the mark calls it
     */
    static LogMark follow(Path dataFolder, String node, Supplier<TermIndex> applied, DiskWaits waits)
            throws IOException {
        create(dataFolder);
        TermIndex written = read(dataFolder);
        LogMark mark = new LogMark(
                FileChannel.open(dataFolder.resolve(FILE), StandardOpenOption.WRITE), written, applied, node, waits);
        ScheduledFuture<?> unused =
                mark.schedule.scheduleWithFixedDelay(mark::tick, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        return mark;
    }

    private synchronized void tick() {
        update(++idlePeriods >= PERIODS_PER_PROBE);
    }

    private synchronized void update(boolean isProbe) {
        TermIndex now = Comparators.max(written, applied.get());
        if ((now.equals(written) && !isProbe) || !file.isOpen()) {
            return;
        }
        idlePeriods = 0;
        WaitTracker.Wait wait = waits.of(DiskWaits.Part.MARK).begin();
        try {
            write(file, now);
            written = now;
        } catch (IOException e) { // the old mark stays a lower bound
            LOG.warn("log mark not written; will retry entry={} cause={}", now, e.toString());
        } finally {
            waits.synced(wait.end());
        }
    }

    private static void write(FileChannel file, TermIndex entry) throws IOException {
        String text = padded(entry.getTerm()) + " " + padded(entry.getIndex()) + System.lineSeparator();
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            file.write(bytes, bytes.position());
        }
        file.force(false);
    }

    private static String padded(long number) {
        return Strings.padStart(Long.toString(number), 20, ' ');
    }

    /** Writes the mark once more, and stops. */
    @Override
    public void close() throws IOException {
        schedule.shutdown();
        update(false);
        synchronized (this) {
            file.close();
        }
    }
}
