// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.json;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.ByteString;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.values.ValueRules;
import java.math.BigInteger;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** The text of one value, in one of three styles. The styles differ mainly in the types that JSON lacks. */
public final class ValueWriter {
    /** Size of the largest integer or key in its plain form. Parsers of JSON refuse very long ones. */
    private static final int PLAIN_BYTES = 400;

    private static final int SHOWN_BYTES = 32;

    private enum Style {
        EXACT,
        PREVIEW,
        SUMMARY
    }

    private final StringBuilder out = new StringBuilder();
    private final Style style;
    private final int limit;
    private final LongFunction<String> labels;
    private boolean isJson = true;

    private ValueWriter(Value value, Style style, int limit, LongFunction<String> labels) {
        this.style = style;
        this.limit = limit;
        this.labels = labels;
        write(value);
    }

    /** Writes JSON without loss, such as {@code {"$bytes":"/w=="}}. {@code labels} names the object with an id. */
    public static ValueWriter exact(Value value, LongFunction<String> labels) {
        return new ValueWriter(value, Style.EXACT, Integer.MAX_VALUE, labels);
    }

    /** Writes up to {@code limit} characters of plain JSON, with descriptions such as {@code <1 bytes ff>}. */
    public static ValueWriter preview(Value value, int limit) {
        return new ValueWriter(value, Style.PREVIEW, limit, id -> "object " + id);
    }

    /** Returns a text for people, such as {@code ('a', 1 bytes)}. It may have control characters. */
    public static String summary(Value value) {
        return new ValueWriter(value, Style.SUMMARY, Integer.MAX_VALUE, id -> "object " + id).text();
    }

    /** Returns the text, or its beginning up to the limit. */
    public String text() {
        return isCut()
                ? out.substring(0, Character.isLowSurrogate(out.charAt(limit)) ? limit - 1 : limit)
                : out.toString();
    }

    /** Returns whether the value exceeds the limit. */
    public boolean isCut() {
        return out.length() > limit;
    }

    /** Returns whether a {@link ValueReader} reads the same value from the text. */
    public boolean isExact() {
        return isJson && !isCut();
    }

    private void write(Value value) {
        // With references, a fingerprint would cover the former ids.
        boolean hasFingerprint =
                Fingerprints.isIn(value) && ValueRules.references(value).isEmpty();
        if (style != Style.EXACT || (!hasFingerprint && value.getOriginal().isEmpty())) {
            content(value);
            return;
        }
        tagged("value", () -> {
            content(value);
            out.append(hasFingerprint ? ",\"fingerprint\":" + base64(value.getFingerprint()) : "");
            out.append(value.getOriginal().isEmpty() ? "" : ",\"original\":" + base64(value.getOriginal()));
        });
    }

    private void content(Value value) {
        switch (value.getKindCase()) {
            case NULL -> out.append("null");
            case BOOLEAN -> out.append(value.getBoolean());
            case INTEGER -> out.append(value.getInteger());
            case REAL -> real(value.getReal());
            case BIG_INTEGER -> integer(value.getBigInteger());
            case TEXT -> out.append(style == Style.SUMMARY ? "'" + value.getText() + "'" : quote(value.getText()));
            case BINARY -> special("bytes", () -> out.append(base64(value.getBinary())), bytes(value.getBinary()));
            case LIST -> list(value.getList());
            case MAP -> map(value.getMap().getEntriesList());
            case REFERENCE -> reference(value.getReference());
            case OPAQUE -> opaque(value.getOpaque());
            case KIND_NOT_SET -> {
                if (style == Style.EXACT) {
                    throw new IllegalArgumentException("a value has an unknown type; use the release of the cluster");
                }
                describe(style == Style.PREVIEW ? "unknown" : "(a value that this version does not support)");
            }
        }
    }

    private void real(double real) {
        String text = Double.toString(real);
        long bits = Double.doubleToRawLongBits(real);
        if (Double.isFinite(real)) {
            out.append(text);
        } else {
            String exact = bits == Double.doubleToLongBits(real) ? text : "NaN:" + Long.toHexString(bits);
            special("real", () -> out.append(quote(exact)), text);
        }
    }

    private void integer(ByteString bytes) {
        if (bytes.size() <= PLAIN_BYTES || style == Style.SUMMARY) {
            out.append(new BigInteger(bytes.toByteArray()));
        } else {
            special("integer", () -> out.append(base64(bytes)), "integer of " + bytes(bytes));
        }
    }

    private void list(ListValue list) {
        Runnable array = () -> join("[", list.getElementsList(), this::write, "]");
        String flavor = list.getFlavor().name().toLowerCase(Locale.ROOT);
        if (list.getFlavor() == ListValue.Flavor.LIST) {
            array.run();
        } else if (style == Style.EXACT) {
            tagged(flavor, array);
        } else if (style == Style.PREVIEW) {
            describe(flavor);
            array.run();
        } else {
            join(flavor.endsWith("set") ? "set(" : "(", list.getElementsList(), this::write, ")");
        }
    }

    private void map(List<MapEntry> entries) {
        if (style != Style.EXACT) {
            isJson &= entries.stream().allMatch(entry -> entry.getKey().hasText());
            join("{", entries, entry -> entry("", entry, ": ", ""), "}");
        } else if (entries.stream().map(MapEntry::getKey).allMatch(ValueWriter::isFieldName)) {
            join("{", entries, entry -> entry("", entry, ":", ""), "}");
        } else {
            tagged("map", () -> join("[", entries, entry -> entry("{\"key\":", entry, ",\"value\":", "}"), "]"));
        }
    }

    private static boolean isFieldName(Value key) {
        boolean isPlainText = key.hasText() && key.getOriginal().isEmpty();
        return isPlainText && !key.getText().startsWith("$") && key.getSerializedSize() <= PLAIN_BYTES;
    }

    private void entry(String open, MapEntry entry, String between, String close) {
        out.append(open);
        write(entry.getKey());
        out.append(between);
        write(entry.getValue());
        out.append(close);
    }

    private void reference(Reference reference) {
        String label = labels.apply(reference.getObject());
        String kind = reference.getKind() > 0 ? ",\"kind\":" + reference.getKind() : "";
        special("object", () -> out.append(quote(label)).append(kind), label);
    }

    private void opaque(Opaque opaque) {
        ByteString payload = opaque.getPayload();
        if (style == Style.EXACT) {
            tagged("opaque", () -> {
                out.append(base64(payload)).append(",\"codec\":").append(quote(opaque.getCodec()));
                out.append(opaque.getCanonical() ? ",\"canonical\":true" : "");
                if (opaque.getReferencesCount() > 0) {
                    join(",\"references\":[", opaque.getReferencesList(), this::reference, "]");
                }
            });
        } else if (style == Style.PREVIEW) {
            describe(opaque.getCodec() + ": " + (payload.isValidUtf8() ? payload.toStringUtf8() : bytes(payload)));
        } else {
            describe(opaque.getCodec() + ":" + bytes(payload));
            opaque.getReferencesList().forEach(each -> describe(" + " + labels.apply(each.getObject())));
        }
    }

    private <T> void join(String open, List<T> parts, Consumer<T> writer, String close) {
        out.append(open);
        for (int i = 0; i < parts.size() && !isCut(); i++) {
            out.append(i == 0 ? "" : style == Style.EXACT ? "," : ", ");
            writer.accept(parts.get(i));
        }
        out.append(close);
    }

    /** Writes a type that JSON lacks. */
    private void special(String tag, Runnable exact, String description) {
        if (style == Style.EXACT) {
            tagged(tag, exact);
        } else {
            describe(description);
        }
    }

    private void tagged(String tag, Runnable content) {
        out.append("{\"$").append(tag).append("\":");
        content.run();
        out.append('}');
    }

    private void describe(String description) {
        isJson = false;
        out.append(style == Style.PREVIEW ? "<" + Printable.lines(beginning(description)) + ">" : description);
    }

    private String quote(String text) {
        return '"' + Printable.lines(new String(JsonStringEncoder.getInstance().quoteAsString(beginning(text)))) + '"';
    }

    private String beginning(String text) {
        return text.substring(0, Math.min(text.length(), limit));
    }

    private String bytes(ByteString bytes) {
        byte[] first = bytes.substring(0, Math.min(bytes.size(), SHOWN_BYTES)).toByteArray();
        String digits = HexFormat.of().formatHex(first) + (bytes.size() > SHOWN_BYTES ? "..." : "");
        return bytes.size() + " bytes" + (style == Style.PREVIEW ? " " + digits : "");
    }

    private static String base64(ByteString bytes) {
        return '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
    }
}
