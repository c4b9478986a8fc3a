// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import com.google.common.collect.Lists;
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
        return count(values, limit) > limit;
    }

    private static int count(List<Value> values, int limit) {
        int count = 0;
        for (int i = 0; i < values.size() && count <= limit; i++) {
            count += count(values.get(i), limit - count);
        }
        return count;
    }

    /** Returns the number of references in the value, or any number above the limit if it contains more. */
    private static int count(Value value, int limit) {
        return switch (value.getKindCase()) {
            case REFERENCE -> 1;
            case OPAQUE -> value.getOpaque().getReferencesCount();
            case LIST -> count(value.getList().getElementsList(), limit);
            case MAP -> count(Lists.transform(value.getMap().getEntriesList(), MapEntry::getValue), limit);
            case NULL, BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, KIND_NOT_SET -> 0;
        };
    }
}
