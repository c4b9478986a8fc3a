// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.store.Table.Buffering;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rows of the store, with the changes of the entry that is being applied. {@link #commit()} writes all changes to the
 * store at once. {@link #rollback(int)} undoes the changes since a {@link #mark()}.
 *
 * <p>Only the thread that applies entries may use it.
 *
 * <p>The file is long because it counts the work of every read and write, and these counts must be read together.
 */
public final class Rows implements View {
    /** Units of work per scan, in addition to those for its rows, because RocksDB creates an iterator. */
    private static final int SCAN_WORK = 8;
    /** Units of work per change, because the undo list, the write batch, the cache and RocksDB store it. */
    private static final int CHANGE_WORK = 3;
    /** Units of work to read a row of less than 64 bytes, and to replace or remove it. */
    public static final int SMALL_UPDATE_WORK = 1 + CHANGE_WORK;
    /** Bytes of a changed row per additional unit. An entry changes at most a few MiB. */
    private static final int CHANGE_BYTES_PER_UNIT = 64;
    /** Bytes of a row that is read per additional unit. */
    private static final int READ_BYTES_PER_UNIT = 1 << 10;
    /** Values of a large row that is read per additional unit. Parsing them takes far longer than copying bytes. */
    private static final int READ_VALUES_PER_UNIT = 8;

    private final StoreReader store;
    private final Consumer<List<Store.Change>> writer;
    private final RowCache cache;
    private final ReadAhead ahead;
    private final Changes changes = new Changes();
    private final List<Undo> undo = new ArrayList<>();
    private final List<Replacement> replacements = new ArrayList<>();
    private final OrderGaps gaps = new OrderGaps();
    private int version = ClusterVersions.FIRST;
    private boolean isOfFirstRelease;
    private long work;
    private long user;
    private List<Table<?>> unsized = List.of();

    /** Tables whose changes {@link #replacements} reports, by their numbers. */
    private final @Nullable Table<?>[] watched = new Table<?>[256];

    private record Undo(Key key, Store.@Nullable Change before, boolean isWatched) {}

    /**
     * Change of a row of a watched table.
     *
     * @param before null if the row was added
     * @param after null if the row was removed
     */
    public record Replacement(
            Table<?> table,
            Key key,
            @Nullable MessageLite before,
            @Nullable MessageLite after) {}

    public Rows(Store store) {
        this(
                store,
                store::write,
                new RowCache(store.memory().cacheBytes(), store.memory().cacheRows()));
    }

    private Rows(StoreReader store, Consumer<List<Store.Change>> writer, RowCache cache) {
        this.store = store;
        this.writer = writer;
        this.cache = cache;
        this.ahead = new ReadAhead(store);
    }

    /**
     * Copies the current rows, including the changes since the last commit. This call only copies an array. Any
     * thread may then create views with the supplier.
     *
     * @param snapshot a snapshot of the store that was taken since the last commit
     */
    public Supplier<View> copy(StoreReader snapshot) {
        List<Store.Change> uncommitted = Arrays.asList(changes.toArray());
        return () -> {
            Rows copy = new Rows(snapshot, _ -> {}, new RowCache(0, 0));
            copy.setVersion(ClusterVersions.LATEST);
            uncommitted.forEach(copy.changes::put);
            return copy;
        };
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public boolean isOfFirstRelease() {
        return isOfFirstRelease;
    }

    /** Notes whether the first release wrote the entry that begins. */
    public void setOfFirstRelease(boolean isFirst) {
        isOfFirstRelease = isFirst;
    }

    /** Returns the user whose command, query, timer or end of a session runs; 0 for none. */
    public long user() {
        return user;
    }

    /** Sets the {@link #user}, for whom rows enter the cache and timers are armed. */
    public void actFor(long id) {
        user = id;
    }

    /** Sets the cluster version. Tables of later versions cannot be written. */
    public void setVersion(int clusterVersion) {
        version = clusterVersion;
    }

    /**
     * Returns the units of work since the last {@link #commit()}, for rows that were read or changed. They depend only
     * on the calls, never on the cache.
     */
    public long work() {
        return work;
    }

    /** Counts the rows of these tables as small from now on, because their sizes may differ between replicas. */
    public void ignoreSizesOf(List<Table<?>> tables) {
        unsized = tables;
    }

    private int countedBytes(Table<?> table, int bytes) {
        return !unsized.isEmpty() && unsized.contains(table) ? 0 : bytes;
    }

    /** Adds units for work that does not read or change rows. */
    public void spend(long units) {
        work += units;
    }

    /** Resets the work to an earlier value, after reads that only this node does. */
    public void forgetWorkSince(long earlier) {
        work = earlier;
    }

    /**
     * Runs a task without counting its work. This is for work that differs between nodes, such as reads after a
     * restart. If it counted, the nodes would stop at different places.
     */
    public <T extends @Nullable Object> T uncounted(Supplier<T> read) {
        long before = work;
        T result = read.get();
        work = before;
        return result;
    }

    /** Returns the number of items of this entry whose rows should be read together. */
    public int itemsReadAhead() {
        return ahead.window();
    }

    /** Announces the next items of this entry, and returns whether {@link #readAhead} is probably useful for them. */
    public boolean expectItems(int count) {
        return ahead.expect(count);
    }

    /** Reads rows of one table for the announced items together. This counts no work. */
    public void readAhead(List<Key> keys) {
        List<Key> missing = cache.missing(keys);
        missing.removeIf(key -> changes.get(key) != null);
        ahead.read(missing);
    }

    @Override
    public <R extends MessageLite> @Nullable R get(Table<R> table, Key key) {
        return counted(table, find(table, key, true));
    }

    @Override
    public <R extends MessageLite> @Nullable R getOnce(Table<R> table, Key key) {
        return counted(table, find(table, key, false));
    }

    /**
     * Returns whether this entry has written the row. The caller must know that the store lacks it, because this method
     * does not read the store. It counts as much work as {@link #get} of a small row.
     */
    public boolean hasNew(Key key) {
        work++;
        Store.Change change = changes.get(key);
        return change != null && change.row != null;
    }

    private <R extends MessageLite> @Nullable R counted(Table<R> table, @Nullable R row) {
        work += row == null ? 1 : readWork(table, row, countedBytes(table, row.getSerializedSize()));
        return row;
    }

    private static long readWork(Table<?> table, MessageLite row, int bytes) {
        return bytes < READ_BYTES_PER_UNIT
                ? 1
                : 1L
                        + bytes / READ_BYTES_PER_UNIT
                        + table.weight().storedValues().applyAsLong(row) / READ_VALUES_PER_UNIT;
    }

    private <R extends MessageLite> @Nullable R find(Table<R> table, Key key, boolean isKept) {
        Store.Change change = changes.get(key);
        if (change != null) {
            MessageLite row = change.row;
            return row == null ? null : cast(row);
        }
        MessageLite cached = cache.get(key);
        cached = cached != null ? cached : store.decoded(key);
        if (cached != null) {
            return cast(cached);
        }
        byte[] bytes = table.buffering.isReadAgain() ? ahead.get(key) : store.findOnce(key);
        if (bytes == null) {
            return null;
        }
        R row = table.parse(bytes);
        if (isKept && table.buffering != Buffering.UNCACHED) {
            cache.load(key, row, table.weight().heapBytes(row, key.length() + bytes.length), user);
        }
        return row;
    }

    @Override
    public <R extends MessageLite> List<Row<R>> scan(Table<R> table, Key from, Key to, int limit, long maxBytes) {
        List<Row<R>> found = new ArrayList<>();
        if (from.compareTo(to) >= 0) {
            return found;
        }
        work += SCAN_WORK;
        Iterator<Key> changed = changes.keys(table).subSet(from, to).iterator();
        Key change = next(changed);
        try (StoreReader.RowIterator stored = gaps.scan(store, table, from, to)) {
            Key storedKey = next(stored);
            long bytes = 0;
            while (found.size() < limit && bytes < maxBytes && (change != null || storedKey != null)) {
                int order = change == null ? 1 : storedKey == null ? -1 : change.compareTo(storedKey);
                if (order > 0 && storedKey != null) {
                    byte[] row = stored.value();
                    R parsed = table.parse(row);
                    found.add(new Row<>(storedKey, parsed));
                    int size = countedBytes(table, row.length);
                    bytes += size;
                    work += readWork(table, parsed, size);
                } else if (change != null) {
                    MessageLite row = changes.require(change).row;
                    if (row != null) {
                        found.add(new Row<>(change, cast(row)));
                        int size = countedBytes(table, row.getSerializedSize());
                        bytes += size;
                        work += readWork(table, row, size);
                    }
                }
                if (found.size() < limit && bytes < maxBytes) { // RocksDB reads a large value when it reaches the key
                    change = order <= 0 ? next(changed) : change;
                    storedKey = order >= 0 ? next(stored) : storedKey;
                }
            }
        }
        return found;
    }

    /**
     * Returns the same as {@link #some} from {@code owner | first} on, and counts the same work. The rows must exist,
     * with consecutive numbers. Unlike a scan, this leaves them in the store's buffer.
     */
    public <R extends MessageLite> List<Row<R>> consecutive(Table<R> table, long owner, long first, int count) {
        work += SCAN_WORK;
        List<Row<R>> found = new ArrayList<>(count);
        for (long bytes = 0; found.size() < count && bytes < someBytes(); ) {
            Key key = table.key(owner, first + found.size());
            R row = Objects.requireNonNull(getOnce(table, key), "a consecutive row is missing");
            found.add(new Row<>(key, row));
            bytes += countedBytes(table, row.getSerializedSize());
        }
        return found;
    }

    @Override
    public <R extends MessageLite> @Nullable Row<R> last(Table<R> table, Key from, Key to) {
        for (Key end = to; from.compareTo(end) < 0; ) {
            work += SCAN_WORK;
            Key change = changes.keys(table).lower(end);
            StoreReader.Found stored = store.last(from.bytes(), end.bytes());
            Key storedKey = stored == null ? from : Key.ofBytes(stored.key());
            if (change == null || change.compareTo(storedKey) < 0) {
                return stored == null ? null : new Row<>(storedKey, table.parse(stored.value()));
            }
            MessageLite row = changes.require(change).row;
            if (row != null) {
                return new Row<>(change, cast(row));
            }
            end = change; // the row is removed, so the search continues before it
        }
        return null;
    }

    /** Adds a row. Its key must be new. */
    public <R extends MessageLite> void insert(Table<R> table, Key key, R row) {
        if (get(table, key) != null) {
            throw new IllegalStateException("the table " + table + " already has a row " + key);
        }
        write(table, key, row, true);
    }

    /**
     * Adds a row without reading it first. The key must be new. Otherwise the old
     * row may reappear after a later removal.
     */
    public <R extends MessageLite> void insertUnread(Table<R> table, Key key, R row) {
        write(table, key, row, true);
    }

    /** Replaces an existing row. */
    public <R extends MessageLite> void update(Table<R> table, Key key, R row) {
        require(table, key);
        write(table, key, row, false);
    }

    /**
     * Adds or replaces a row. Unlike {@link #insert} and {@link #update} it does not read the row first.
     */
    public <R extends MessageLite> void upsert(Table<R> table, Key key, R row) {
        write(table, key, row, false);
    }

    /** Removes an existing row. */
    public <R extends MessageLite> void delete(Table<R> table, Key key) {
        require(table, key);
        deleteUnread(table, key);
    }

    /**
     * Removes a row without reading it. The caller knows from another row that it exists. The read would take most of
     * the time to remove a row that is not cached.
     */
    public <R extends MessageLite> void deleteUnread(Table<R> table, Key key) {
        change(new Store.Change(key, null, null, null, false), null);
    }

    /** Removes a row that was read in this entry and not changed since, without reading it again. */
    public <R extends MessageLite> void delete(Row<R> read) {
        change(new Store.Change(read.key(), null, null, null, false), read.row());
    }

    /**
     * Lets {@link #replacements} report the changes of a table. To replace or remove a row then reads it, usually from
     * the cache. That read does not count as work.
     */
    public void watch(Table<?> table) {
        watched[table.key().table()] = table;
    }

    /** Returns those changes of watched tables since the last {@link #keep} that pass a test, in their order. */
    public List<Replacement> replacements(Predicate<Replacement> test) {
        List<Replacement> found = new ArrayList<>(replacements.size());
        for (Replacement each : replacements) {
            if (test.test(each)) {
                found.add(each);
            }
        }
        return found;
    }

    /** Returns the current position, for {@link #rollback}. */
    public int mark() {
        return undo.size();
    }

    /** Makes the changes so far permanent. Marks that were returned before are not valid any more. */
    public void keep() {
        undo.clear();
        replacements.clear();
    }

    /** Undoes all changes since a mark of this entry. */
    public void rollback(int mark) {
        for (int i = undo.size() - 1; i >= mark; i--) {
            Undo last = undo.remove(i);
            changes.restore(last.key(), last.before());
            if (last.isWatched()) {
                replacements.remove(replacements.size() - 1);
            }
        }
    }

    /** Writes all changes to the store at once. */
    public void commit() {
        ahead.endEntry();
        Store.Change[] all = changes.toArray();
        for (int i = 0; i < all.length; i++) {
            all[i] = settle(all[i]);
        }
        writer.accept(Arrays.asList(all));
        changes.clear();
        keep();
        work = 0;
    }

    private Store.Change settle(Store.Change change) {
        MessageLite row = change.row;
        if (row == null) {
            cache.remove(change.key);
            return change;
        }
        gaps.written(change);
        Store.Change compact = change.compact();
        boolean isLeftToBuffer = change.isNew() && compact.row != null; // most new rows are removed soon
        if (!isLeftToBuffer && !change.is(Buffering.UNCACHED)) {
            cache.put(change.key, row, change.weight(), change.user);
        }
        return compact;
    }

    private void write(Table<?> table, Key key, MessageLite row, boolean isNew) {
        if (table.since() > version) {
            throw new UnsupportedTableException(table, version);
        }
        Store.Change change = new Store.Change(key, table, row, null, isNew);
        work += countedBytes(table, change.rowBytes) / CHANGE_BYTES_PER_UNIT;
        change(change, null);
    }

    /** @param known the current row; null if the caller does not have it */
    private void change(Store.Change change, @Nullable MessageLite known) {
        Key key = change.key;
        change.user = user;
        work += CHANGE_WORK;
        Table<?> table = watched[key.table()];
        if (table != null) {
            MessageLite before = change.isNew() || known != null ? known : find(table, key, false);
            replacements.add(new Replacement(table, key, before, change.row));
        }
        undo.add(new Undo(key, changes.put(change), table != null));
    }

    private static <T> @Nullable T next(Iterator<T> iterator) {
        return iterator.hasNext() ? iterator.next() : null;
    }

    private static @Nullable Key next(StoreReader.RowIterator cursor) {
        return cursor.next() ? Key.ofBytes(cursor.key()) : null;
    }

    /** Returns the row with its type. A key belongs to one table, and a table has one type. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <R extends MessageLite> R cast(MessageLite row) {
        return (R) row;
    }
}
