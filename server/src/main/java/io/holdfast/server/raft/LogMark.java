// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import com.google.common.base.Strings;
import com.google.common.collect.Comparators;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.threads.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Durable lower bound of the entries in a node's Raft log: the last entry that the node has applied, written within 100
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

    /** Time after which a node writes an unchanged mark. */
    static final long PROBE_MILLIS = 1_000;

    private final FileChannel file;
    private final Supplier<TermIndex> applied;
    private final Ticker ticker;
    private final DiskWaits waits;
    private final long probeMillis;
    private TermIndex written;
    private long probeDue = System.nanoTime();

    /** True while the thread may pause until the next probe. */
    private volatile boolean isResting;

    private LogMark(Path dataFolder, String node, Supplier<TermIndex> applied, DiskWaits waits, long probeMillis)
            throws IOException {
        create(dataFolder);
        this.written = read(dataFolder);
        this.file = FileChannel.open(dataFolder.resolve(FILE), StandardOpenOption.WRITE);
        this.applied = applied;
        this.waits = waits;
        this.probeMillis = probeMillis;
        this.ticker = new Ticker("log-mark-" + node, this::tick);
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

    /** Starts to write the mark of a state machine, until it is closed. */
    static LogMark follow(Path dataFolder, String node, ReplicatedState state, DiskWaits waits, long probeMillis)
            throws IOException {
        LogMark mark = new LogMark(dataFolder, node, state::getLastAppliedTermIndex, waits, probeMillis);
        state.afterProgress(mark::wake);
        mark.ticker.start();
        return mark;
    }

    /** Ends a rest, because the last applied entry has changed. It does not block. */
    private void wake() {
        if (isResting) {
            ticker.shortenPause();
        }
    }

    /** Returns the milliseconds until the next call. */
    private synchronized long tick() {
        boolean wasResting = isResting;
        isResting = true; // first, so that an entry is either seen below or ends the rest
        if (applied.get().compareTo(written) > 0) {
            isResting = false;
            if (wasResting) { // calls come in bursts, and a sync now would delay that of the next entry
                return PERIOD_MILLIS - Ticker.SHORT_MILLIS;
            }
            update();
            return PERIOD_MILLIS;
        }
        if (System.nanoTime() - probeDue >= 0) {
            update();
        }
        return 1 + TimeUnit.NANOSECONDS.toMillis(probeDue - System.nanoTime());
    }

    private synchronized void update() {
        if (!file.isOpen()) {
            return;
        }
        TermIndex now = Comparators.max(written, applied.get());
        WaitTracker.Wait wait = waits.of(DiskWaits.Part.MARK).begin();
        try {
            write(file, now);
            written = now;
        } catch (IOException e) { // the old mark stays a lower bound
            LOG.warn("log mark not written; will retry entry={} cause={}", now, e.toString());
        } finally {
            waits.synced(wait.end());
            probeDue = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(probeMillis);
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
    public synchronized void close() throws IOException {
        if (applied.get().compareTo(written) > 0) {
            update();
        }
        ticker.close(); // its interrupt cannot fail a write, because this thread has the lock
        file.close();
    }
}
