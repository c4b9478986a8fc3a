// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreReader;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Store on the heap that records which sessions and objects have changed rows. */
final class RecordingStore implements Store {
    private static final List<Integer> SESSION_TABLES = Stream.of(
                    Tables.SESSIONS, Tables.PARKED, Tables.HOLDINGS, Tables.OWNER_WAITS, Tables.HANDLES)
            .map(RecordingStore::prefix)
            .toList();
    private static final int REPLIES = prefix(Tables.REPLIES);
    private static final int ENDS = prefix(Tables.SESSION_ENDS);
    private static final int SERVED = prefix(Tables.SERVED);
    private static final int TIMERS = prefix(Tables.TIMERS);
    private static final List<Integer> OBJECT_TABLES = Stream.concat(
                    Stream.of(Tables.OBJECTS, Tables.WAITERS), KindGenerators.objectTables())
            .map(RecordingStore::prefix)
            .toList();

    final MemoryStore rows;

    /** The rows at the last {@link #forget}. */
    final MemoryStore before;

    private final List<Change> written = new ArrayList<>();
    final TreeSet<Long> touchedSessions = new TreeSet<>();
    final TreeSet<Long> touchedObjects = new TreeSet<>();
    final List<Reply> touchedReplies = new ArrayList<>();
    boolean touchedTimers;
    /** Number of rows that the last entry has changed, and of bytes that it has written. */
    int changedRows;

    long writtenBytes;
    /** Called when the kernel reads SESSION_ENDS or SERVED. */
    private Runnable onEnds = () -> {};

    private Runnable onServed = () -> {};

    /** Key of an outcome. */
    record Reply(long session, long sequence) {}

    RecordingStore(MemoryStore rows) {
        this.rows = rows;
        this.before = rows.copy();
    }

    /** Sets callbacks for the time when the kernel reads SESSION_ENDS, and when it reads SERVED. */
    void onLook(Runnable forEnds, Runnable forServed) {
        onEnds = forEnds;
        onServed = forServed;
    }

    /** Returns the first byte of the table's keys. */
    static int prefix(Table<?> table) {
        return table.key().toByteString().byteAt(0);
    }

    @Override
    public void write(List<Change> changes) {
        changedRows = changes.size();
        writtenBytes = 0;
        for (Change change : changes) {
            byte[] value = change.value();
            writtenBytes += value == null ? 0 : value.length;
            int table = change.key()[0];
            if (SESSION_TABLES.contains(table)) {
                touchedSessions.add(number(change, 0));
            } else if (OBJECT_TABLES.contains(table)) {
                touchedObjects.add(number(change, 0));
            } else if (table == REPLIES) {
                touchedReplies.add(new Reply(number(change, 0), number(change, 1)));
            } else if (table == TIMERS) {
                touchedTimers = true;
            }
        }
        rows.write(changes);
        written.addAll(changes);
    }

    static long number(Change change, int place) {
        return ByteBuffer.wrap(change.key()).getLong(1 + 8 * place);
    }

    void forget() {
        before.write(written);
        written.clear();
        touchedSessions.clear();
        touchedObjects.clear();
        touchedReplies.clear();
        touchedTimers = false;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return rows.get(key);
    }

    @Override
    public RowIterator scan(byte[] from, byte[] to) {
        if (from[0] == ENDS) {
            onEnds.run();
        } else if (from[0] == SERVED) {
            onServed.run();
        }
        return rows.scan(from, to);
    }

    @Override
    public @Nullable Found last(byte[] from, byte[] to) {
        return rows.last(from, to);
    }

    @Override
    public StoreReader snapshot() {
        return rows.snapshot();
    }

    @Override
    public void checkpoint(Path folder) {
        rows.checkpoint(folder);
    }

    @Override
    public byte @Nullable [] read(Path checkpoint, byte[] key) {
        return rows.read(checkpoint, key);
    }

    @Override
    public void close() {
        rows.close();
    }
}
