// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.google.protobuf.ByteString;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Beginning of a value as JSON. Parts without a JSON form have a description in angle brackets. */
final class ValueText {
    /** Size of the largest integer with digits. They take more than linear time, and the parser reads 1,000. */
    private static final int INTEGER_BYTES = 400;

    private static final int SHOWN_BYTES = 32;

    private final StringBuilder out = new StringBuilder();
    private final int limit;
    private boolean isJson = true;

    /** @param limit the maximum number of characters, which also bounds the work */
    ValueText(Value value, int limit) {
        this.limit = limit;
        write(value);
    }

    String text() {
        return isCut()
                ? out.substring(0, Character.isLowSurrogate(out.charAt(limit)) ? limit - 1 : limit)
                : out.toString();
    }

    boolean isCut() {
        return out.length() > limit;
    }

    /** Returns whether {@link ValueParser} reads the same value from the text. */
    boolean isExact() {
        return isJson && !isCut();
    }

    private void write(Value value) {
        switch (value.getKindCase()) {
            case NULL -> out.append("null");
            case BOOLEAN -> out.append(value.getBoolean());
            case INTEGER -> out.append(value.getInteger());
            case REAL -> real(value.getReal());
            case BIG_INTEGER -> integer(value.getBigInteger());
            case TEXT -> {
                char[] escaped = JsonStringEncoder.getInstance().quoteAsString(beginning(value.getText()));
                out.append('"').append(Printable.lines(new String(escaped))).append('"');
            }
            case BINARY -> describe(bytes(value.getBinary()));
            case LIST -> {
                if (value.getList().getFlavor() != ListValue.Flavor.LIST) {
                    describe(value.getList().getFlavor().name().toLowerCase(Locale.ROOT));
                }
                join('[', value.getList().getElementsList(), this::write, ']');
            }
            case MAP -> join('{', value.getMap().getEntriesList(), this::entry, '}');
            case REFERENCE -> describe("object " + value.getReference().getObject());
            case OPAQUE -> {
                ByteString payload = value.getOpaque().getPayload();
                describe(value.getOpaque().getCodec() + ": "
                        + (payload.isValidUtf8() ? payload.toStringUtf8() : bytes(payload)));
            }
            case KIND_NOT_SET -> describe("unknown");
        }
    }

    private void real(double real) {
        if (Double.isFinite(real)) {
            out.append(NumberOutput.toString(real, true)); // JDK 17 prints 2e23 as 1.9999999999999998E23
        } else {
            describe(Double.toString(real));
        }
    }

    private void integer(ByteString bytes) {
        if (bytes.size() <= INTEGER_BYTES) {
            out.append(new BigInteger(bytes.toByteArray()));
        } else {
            describe("integer of " + bytes(bytes));
        }
    }

    private void entry(MapEntry entry) {
        isJson &= entry.getKey().hasText();
        write(entry.getKey());
        out.append(": ");
        write(entry.getValue());
    }

    private <T> void join(char open, List<T> parts, Consumer<T> writer, char close) {
        out.append(open);
        for (int i = 0; i < parts.size() && !isCut(); i++) {
            out.append(i == 0 ? "" : ", ");
            writer.accept(parts.get(i));
        }
        out.append(close);
    }

    private void describe(String description) {
        isJson = false;
        out.append('<').append(Printable.lines(beginning(description))).append('>');
    }

    private String beginning(String text) {
        return text.substring(0, Math.min(text.length(), limit));
    }

    private static String bytes(ByteString bytes) {
        byte[] first = bytes.substring(0, Math.min(bytes.size(), SHOWN_BYTES)).toByteArray();
        return bytes.size() + " bytes " + HexFormat.of().formatHex(first) + (bytes.size() > SHOWN_BYTES ? "..." : "");
    }
}
