// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.Value.KindCase;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Natural order of values that have the same type. */
final class NaturalOrder {
    private static final Comparator<ByteString> BY_BYTES = ByteString.unsignedLexicographicalComparator();

    private NaturalOrder() {}

    /** Returns the common type of the values; null if there are several types. */
    static @Nullable KindCase type(List<Value> values) {
        KindCase type = type(values.get(0));
        return values.stream().allMatch(value -> type(value) == type) ? type : null;
    }

    /** Returns the type of a value. Integers of any size have the same type. */
    private static KindCase type(Value value) {
        return value.hasBigInteger() ? KindCase.INTEGER : value.getKindCase();
    }

    /** Returns the order of values of that type; null if they are not ordered. */
    static @Nullable Comparator<Value> of(@Nullable KindCase type, boolean descending) {
        Comparator<Value> order = type == null ? null : of(type);
        return order == null || !descending ? order : order.reversed();
    }

    private static @Nullable Comparator<Value> of(KindCase type) {
        return switch (type) {
            case BOOLEAN -> Comparator.comparing(Value::getBoolean);
            case INTEGER -> NaturalOrder::compareIntegers;
            case REAL -> Comparator.comparingDouble(Value::getReal);
            // UTF-8 sorts as the code points do.
            case TEXT -> Comparator.comparing(Value::getTextBytes, BY_BYTES);
            case BINARY -> Comparator.comparing(Value::getBinary, BY_BYTES);
            case NULL, BIG_INTEGER, LIST, MAP, REFERENCE, OPAQUE, KIND_NOT_SET -> null;
        };
    }

    /** Compares without reading more bytes than the smaller integer has: a sort may compare one with all others. */
    private static int compareIntegers(Value a, Value b) {
        if (a.hasInteger() && b.hasInteger()) {
            return Long.compare(a.getInteger(), b.getInteger());
        }
        int byLength = Integer.compare(signedLength(a), signedLength(b));
        return byLength != 0 ? byLength : BY_BYTES.compare(a.getBigInteger(), b.getBigInteger());
    }

    /** Returns 0 for 64 bits; otherwise the number of bytes, which is the least possible, with the integer's sign. */
    private static int signedLength(Value integer) {
        ByteString bytes = integer.getBigInteger();
        return !bytes.isEmpty() && bytes.byteAt(0) < 0 ? -bytes.size() : bytes.size();
    }
}
