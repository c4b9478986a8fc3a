// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.nio.charset.StandardCharsets;

/**
 * Typed, ordered map in the store. It builds keys and parses rows.
 *
 * @param <R> the message type of the rows
 */
public final class Table<R extends MessageLite> {
    private final String name;
    private final byte prefix;
    private final Parser<R> parser;
    private final int since;
    private final RowUsage<R> usage;
    private final RowWeight<R> weight;
    final Buffering buffering;

    /** Ways to keep rows in memory. They change no result and no count of work. */
    public enum Buffering {
        /** Rows pass through the buffer and the cache. */
        CACHED,
        /** Rows are read once, so they bypass the cache. */
        UNCACHED,
        /** Rows {@code number | order} mostly leave soon and in order, so the latest stay in the buffer. */
        FIFO,
        /** Rows {@code number | order} leave wide gaps, which scans remember and skip. */
        SPARSE,
        /** Rows leave at their first use, which reads them twice. Only the cache of decoded rows takes them. */
        BRIEF;

        /** Returns whether later entries probably read a row again, so that it belongs in {@link EncodedRows}. */
        boolean isReadAgain() {
            return this == CACHED || this == SPARSE;
        }
    }

    /** Table that still lacks the rules for its rows. */
    public interface Draft<R extends MessageLite> {
        Table<R> with(RowUsage<R> usage, RowWeight<R> weight, Buffering buffering);
    }

    private Table(
            int prefix,
            String name,
            Parser<R> parser,
            int since,
            RowUsage<R> usage,
            RowWeight<R> weight,
            Buffering buffering) {
        this.since = since;
        this.prefix = (byte) prefix;
        this.name = name;
        this.parser = parser;
        this.usage = usage;
        this.weight = weight;
        this.buffering = buffering;
    }

    /**
     * Begins the declaration of a table.
     *
     * @param prefix the number of the table and first byte of its keys, 1 to 127; it never changes and is never reused
     * @param since the first cluster version that has the table
     */
    public static <R extends MessageLite> Draft<R> of(int prefix, String name, Parser<R> parser, int since) {
        return (usage, weight, buffering) -> new Table<>(prefix, name, parser, since, usage, weight, buffering);
    }

    /** Creates a table whose rows have no values and {@linkplain RowUsage#none no usage}, and are cached. */
    public static <R extends MessageLite> Table<R> withoutValues(int prefix, String name, Parser<R> parser, int since) {
        return new Table<>(prefix, name, parser, since, RowUsage.none(), RowWeight.flat(), Buffering.CACHED);
    }

    public String name() {
        return name;
    }

    /** Returns the first cluster version that has this table. */
    public int since() {
        return since;
    }

    /** Returns the usage, which accepts only rows of this table. */
    @SuppressWarnings("unchecked")
    public RowUsage<MessageLite> usage() {
        return (RowUsage<MessageLite>) usage;
    }

    @SuppressWarnings("unchecked")
    RowWeight<MessageLite> weight() {
        return (RowWeight<MessageLite>) weight;
    }

    byte prefix() {
        return prefix;
    }

    /**
     * Returns the key with these numbers. With fewer numbers than the keys of rows have, it is a common prefix of keys.
     */
    public Key key(long... parts) {
        return Key.of(prefix, parts);
    }

    /** Returns the same as {@link #key(long...)}, without an array. Each command builds several such keys. */
    public Key key(long part) {
        return Key.of(prefix, part);
    }

    public Key key(long first, long second) {
        return Key.of(prefix, first, second);
    }

    public Key key(long part, byte[] last) {
        return Key.of(prefix, part, last);
    }

    public Key key(long part, String text) {
        return Key.of(prefix, part, text.getBytes(StandardCharsets.UTF_8));
    }

    public Key key(String text) {
        return Key.of(prefix, text);
    }

    public R parse(byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new StoreException("cannot parse a row of " + name + ": the store is damaged", e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
