// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.List;

/**
 * Counts the references to objects in values. Applying a command changes a row for each object that it stores a
 * reference to, however few bytes the references have. Keys of maps contain no references.
 */
final class ReferenceCount {
    private ReferenceCount() {}

    /** Returns whether the values contain more references than the limit. */
    static boolean isAbove(int limit, List<Value> values) {
        int left = limit;
        for (Value value : values) {
            left -= count(value, left);
            if (left < 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of references in the value, or any number above the limit if it contains more. */
    private static int count(Value value, int limit) {
        return switch (value.getKindCase()) {
            case REFERENCE -> 1;
            case LIST -> {
                int count = 0;
                for (Value element : value.getList().getElementsList()) {
                    if (count > limit) {
                        break;
                    }
                    count += count(element, limit - count);
                }
                yield count;
            }
            case MAP -> {
                int count = 0;
                for (MapEntry entry : value.getMap().getEntriesList()) {
                    if (count > limit) {
                        break;
                    }
                    count += count(entry.getValue(), limit - count);
                }
                yield count;
            }
            case NULL, BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, OPAQUE, KIND_NOT_SET -> 0;
        };
    }
}
