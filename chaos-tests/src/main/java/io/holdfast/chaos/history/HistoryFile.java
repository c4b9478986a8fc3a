// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * History file of one process. Each record is one unbuffered write, so a killed process loses no record. Safe for any
 * thread, and not affected by interrupts.
 */
public final class HistoryFile implements AutoCloseable {

    private final OutputStream out;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, Long> openSince = new ConcurrentHashMap<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final Map<Long, Long> newestBySession = new ConcurrentHashMap<>();

    /** Creates the file of a process in the folder of a history. */
    public HistoryFile(Path folder, String process) throws IOException {
        out = new FileOutputStream(
                Files.createDirectories(folder).resolve(process + ".tsv").toFile());
    }

    long nextId() {
        return ids.incrementAndGet();
    }

    synchronized void write(HistoryRecord record) {
        try {
            out.write(record.toLine().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the history", e);
        }
        Long invoked = record.type() == RecordType.INVOKE
                ? openSince.put(record.id(), record.nanos())
                : openSince.remove(record.id());
        if (invoked != null && record.type() == RecordType.OK) {
            acknowledged.incrementAndGet();
            newestBySession.merge(record.session(), invoked, Math::max);
        }
    }

    /** Returns the number of operations that took effect. */
    public long acknowledged() {
        return acknowledged.get();
    }

    /** Returns the latest start of an operation that took effect. */
    public long newestAcknowledged() {
        return newestBySession.values().stream().reduce(Long.MIN_VALUE, Math::max);
    }

    /** Returns the latest start of an operation that took effect, and ended in that session. */
    public long newestAcknowledged(long session) {
        return newestBySession.getOrDefault(session, Long.MIN_VALUE);
    }

    /** Returns the earliest start of an operation that has not ended; the current time if there is none. */
    public long oldestOpen() {
        return openSince.values().stream().reduce(System.nanoTime(), Math::min);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
