// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/** Formats values of shared objects in one line. */
final class ValueText {
    private ValueText() {}

    static String of(Value value) {
        return switch (value.getKindCase()) {
            case NULL -> "null";
            case BOOLEAN -> Boolean.toString(value.getBoolean());
            case INTEGER -> Long.toString(value.getInteger());
            case REAL -> Double.toString(value.getReal());
            case BIG_INTEGER -> new BigInteger(value.getBigInteger().toByteArray()).toString();
            case TEXT -> "'" + value.getText() + "'";
            case BINARY -> bytes(value.getBinary());
            case LIST ->
                value.getList().getElementsList().stream().map(ValueText::of).collect(brackets(value.getList()));
            case MAP ->
                value.getMap().getEntriesList().stream()
                        .map(ValueText::entry)
                        .collect(Collectors.joining(", ", "{", "}"));
            case REFERENCE -> "object " + value.getReference().getObject();
            case OPAQUE ->
                value.getOpaque().getCodec() + ":" + bytes(value.getOpaque().getPayload())
                        + value.getOpaque().getReferencesList().stream()
                                .map(each -> " + object " + each.getObject())
                                .collect(Collectors.joining());
            case KIND_NOT_SET -> "(a value that this version does not support)";
        };
    }

    private static Collector<CharSequence, ?, String> brackets(ListValue list) {
        return switch (list.getFlavor()) {
            case TUPLE -> Collectors.joining(", ", "(", ")");
            case SET, FROZEN_SET -> Collectors.joining(", ", "set(", ")");
            case LIST, UNRECOGNIZED -> Collectors.joining(", ", "[", "]");
        };
    }

    private static String entry(MapEntry entry) {
        return of(entry.getKey()) + ": " + of(entry.getValue());
    }

    private static String bytes(ByteString bytes) {
        return bytes.size() + " bytes";
    }
}
