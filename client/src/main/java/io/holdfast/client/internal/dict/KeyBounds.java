// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.DictRange;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A range of the keys of a sorted dict, as UTF-8 bytes, with a direction.
 *
 * @param from the inclusive lower bound
 * @param to the exclusive upper bound; null if there is none
 */
record KeyBounds(ByteString from, @Nullable ByteString to, boolean isDescending) {
    static final KeyBounds ALL = new KeyBounds(ByteString.EMPTY, null, false);

    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString LEAST_BYTE = ByteString.copyFrom(new byte[] {0});
    /** A byte that is greater than all bytes of UTF-8. */
    private static final ByteString GREATEST_BYTE = ByteString.copyFrom(new byte[] {-1});

    static KeyBounds withPrefix(ByteString prefix) {
        return new KeyBounds(prefix, prefix.concat(GREATEST_BYTE), false);
    }

    /** Returns whether the lower bound is greater than the upper bound. */
    boolean isInverted() {
        return to != null && ORDER.compare(from, to) > 0;
    }

    KeyBounds descending() {
        return new KeyBounds(from, to, true);
    }

    /** Returns the part of this range that follows a key in its direction. */
    KeyBounds after(ByteString key) {
        if (isDescending) {
            return to != null && ORDER.compare(to, key) < 0 ? this : new KeyBounds(from, key, true);
        }
        return ORDER.compare(key, from) < 0 ? this : new KeyBounds(key.concat(LEAST_BYTE), to, false);
    }

    /** Returns the query for the first entries. */
    DictRange.Builder query(int limit) {
        DictRange.Builder range =
                DictRange.newBuilder().setFrom(from).setDescending(isDescending).setLimit(limit);
        return to == null ? range : range.setTo(to);
    }
}
