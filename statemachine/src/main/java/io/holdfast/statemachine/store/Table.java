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

    /**
     * Creates a table.
     *
     * @param prefix the number of the table and first byte of its keys, 1 to 127; it never changes and is never reused
     * @param since the first cluster version that has the table
     */
    public Table(int prefix, String name, Parser<R> parser, int since) {
        this.since = since;
        this.prefix = (byte) prefix;
        this.name = name;
        this.parser = parser;
    }

    public String name() {
        return name;
    }

    /** Returns the first cluster version that has this table. */
    public int since() {
        return since;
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
