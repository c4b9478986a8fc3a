// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hash of the state: the SHA-256 of all rows in the order of their keys, with the length before each key and value.
 *
 * @param sha256 in hexadecimal digits
 * @param rows number of rows
 */
public record StateDigest(String sha256, long rows) {
    /** Computes the hash of all rows of all tables. */
    public static StateDigest of(StoreReader reader) {
        return of(reader, row -> row);
    }

    /**
     * Computes a hash that ignores the differences between replicas that the migration to version 5 removes. Returns
     * null if the state is migrated.
     */
    public static @Nullable StateDigest comparable(StoreReader reader) {
        ComparableRows rows = new ComparableRows(reader);
        return rows.isMigrated() ? null : of(reader, rows::of);
    }

    private static StateDigest of(StoreReader reader, Function<StoreReader.Found, StoreReader.@Nullable Found> form) {
        MessageDigest digest = newDigest();
        long rows = 0;
        try (StoreReader.RowIterator cursor = reader.scan(new byte[] {0}, new byte[] {(byte) 0xff})) {
            while (cursor.next()) {
                StoreReader.Found row = form.apply(new StoreReader.Found(cursor.key(), cursor.value()));
                if (row != null) {
                    add(digest, row.key());
                    add(digest, row.value());
                    rows++;
                }
            }
        }
        return new StateDigest(HexFormat.of().formatHex(digest.digest()), rows);
    }

    private static void add(MessageDigest digest, byte[] bytes) {
        digest.update(ByteBuffer.allocate(4).putInt(bytes.length).flip());
        digest.update(bytes);
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
