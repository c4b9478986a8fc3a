// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.text.Reals;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.config.UnitParser;
import io.holdfast.server.json.Fields;
import io.holdfast.server.json.ValueReader;
import io.holdfast.server.json.ValueWriter;
import io.holdfast.statemachine.values.ValueRules;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Name and type that a field of the protocol has in JSON. Requests, answers and the OpenAPI document all use it. */
record JsonForm(String name, Type type) {
    enum Type {
        VALUE,
        MESSAGE,
        ENUM,
        FLAG,
        REAL,
        TEXT,
        BASE64,
        DURATION,
        NUMBER,
        /** Number in quotes, because JavaScript rounds numbers above 2^53. */
        ID
    }

    private static final Map<FieldDescriptor, JsonForm> KNOWN = new ConcurrentHashMap<>();

    /** Fields whose own names collide with others in the flat JSON. */
    private static final Map<String, String> RENAMED = Map.of(
            "DictFound.revision",
            "entry_revision",
            "QueueRedriven.next",
            "continuation",
            "NamespaceSet.name",
            "attribute",
            "NamespaceDelete.name",
            "attribute",
            "NamespaceGet.name",
            "attribute",
            "NamespaceContains.name",
            "attribute");

    private static final Pattern COUNTS = Pattern.compile(
            "size|count|length|permits|index|max|added|removed|moved|bytes|objects|keys|available|delivered"
                    + "|deliveries|unfinished|delayed|dead_letters|bound_entries|.*total");

    static JsonForm of(FieldDescriptor field) {
        JsonForm known = KNOWN.get(field);
        return known != null ? known : KNOWN.computeIfAbsent(field, JsonForm::derive);
    }

    private static JsonForm derive(FieldDescriptor field) {
        String name = field.getName();
        Type type = switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().equals(Value.getDescriptor()) ? Type.VALUE : Type.MESSAGE;
            case ENUM -> Type.ENUM;
            case BOOLEAN -> Type.FLAG;
            case FLOAT, DOUBLE -> Type.REAL;
            case STRING -> Type.TEXT;
            case BYTE_STRING -> name.matches("from|to") ? Type.TEXT : Type.BASE64; // bounds for keys of text
            case INT -> Type.NUMBER;
            case LONG -> isUnsigned(field) && !COUNTS.matcher(name).matches() ? Type.ID : Type.NUMBER;
        };
        return name.endsWith("_nanos")
                ? new JsonForm(name.replace("_nanos", ""), Type.DURATION)
                : new JsonForm(RENAMED.getOrDefault(field.getContainingType().getName() + "." + name, name), type);
    }

    private static boolean isUnsigned(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.UINT64 || field.getType() == FieldDescriptor.Type.UINT32;
    }

    /**
     * Returns the content for a field that is not a message.
     *
     * @throws IllegalArgumentException if the JSON has another type, or is out of range
     */
    static Object read(FieldDescriptor field, @Nullable Object json) {
        return switch (of(field).type) {
            case VALUE -> value(json);
            case FLAG -> as(Boolean.class, json, "true or false");
            case REAL ->
                json instanceof String text
                        ? Reals.parse(text)
                        : as(Number.class, json, "a number").doubleValue();
            case TEXT ->
                field.getType() == FieldDescriptor.Type.BYTES
                        ? ByteString.copyFromUtf8(Fields.asText(json))
                        : Fields.asText(json);
            case BASE64 -> ByteString.copyFrom(Base64.getDecoder().decode(Fields.asText(json)));
            case DURATION -> nanos(json);
            case NUMBER, ID -> whole(field, json);
            case ENUM ->
                Optional.ofNullable(field.getEnumType().findValueByName(String.valueOf(json)))
                        .orElseThrow(() -> Fields.wrong(
                                json, "one of " + field.getEnumType().getValues()));
            case MESSAGE -> throw new IllegalStateException(field + " is a message");
        };
    }

    private static Value value(@Nullable Object json) {
        Value value = new ValueReader(Long::parseLong).read(json);
        String problem = ValueRules.problem(value); // other nodes could not parse an entry with a deeper value
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
        return value;
    }

    static <T> T as(Class<T> type, @Nullable Object json, String expected) {
        if (json == null || !type.isInstance(json)) {
            throw Fields.wrong(json, expected);
        }
        return type.cast(json);
    }

    static long nanos(@Nullable Object json) {
        return UnitParser.duration(String.valueOf(json))
                .map(TimeUnit.NANOSECONDS::convert)
                .orElseThrow(() -> Fields.wrong(json, "a duration such as \"1.5s\" or \"200ms\""));
    }

    private static Object whole(FieldDescriptor field, @Nullable Object json) {
        String digits = String.valueOf(json);
        try {
            if (field.getJavaType() == FieldDescriptor.JavaType.INT) {
                return Integer.parseUnsignedInt(digits);
            }
            return isUnsigned(field) ? Long.parseUnsignedLong(digits) : Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw Fields.wrong(
                    json,
                    "a whole number in the range of " + field.getType().name().toLowerCase(Locale.ROOT));
        }
    }

    /** Returns the content of a field for {@link #text}. */
    static Object write(FieldDescriptor field, Object content) {
        if (content instanceof List<?> all) {
            return all.stream().map(each -> write(field, each)).toList();
        }
        return switch (of(field).type) {
            case VALUE, FLAG, NUMBER, TEXT -> content;
            case REAL -> Double.isFinite((Double) content) ? content : content.toString();
            case MESSAGE -> write((Message) content);
            case ENUM -> content.toString();
            case BASE64 -> Base64.getEncoder().encodeToString(((ByteString) content).toByteArray());
            case DURATION -> duration((Long) content);
            case ID -> Long.toUnsignedString((Long) content);
        };
    }

    /** Returns the fields of a message, without the optional ones that are unset. */
    static Map<String, Object> write(Message message) {
        Map<String, Object> json = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (!field.hasPresence() || message.hasField(field)) {
                if (isInlined(field)) {
                    json.putAll(write((Message) message.getField(field)));
                } else if (!field.isMapField()) {
                    json.put(of(field).name, write(field, message.getField(field)));
                }
            }
        }
        return json;
    }

    /** Returns whether the field only selects the type of an answer, which the operation implies. */
    static boolean isInlined(FieldDescriptor field) {
        OneofDescriptor choice = field.getRealContainingOneof();
        return choice != null
                && of(field).type == Type.MESSAGE
                && (choice.getName().equals("reply") || choice.getName().equals("answer"));
    }

    static String duration(long nanos) {
        return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString() + "s";
    }

    /** Returns one line of JSON for maps, lists, values, texts, numbers and flags. */
    static String text(Object json) {
        return append(new StringBuilder(), json).append('\n').toString();
    }

    private static StringBuilder append(StringBuilder out, @Nullable Object json) {
        String separator = "";
        if (json instanceof Map<?, ?> map) {
            out.append('{');
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                append(append(out.append(separator), entry.getKey()).append(':'), entry.getValue());
                separator = ",";
            }
            return out.append('}');
        }
        if (json instanceof List<?> list) {
            out.append('[');
            for (Object element : list) {
                append(out.append(separator), element);
                separator = ",";
            }
            return out.append(']');
        }
        if (json instanceof String text) {
            JsonStringEncoder.getInstance().quoteAsString(text, out.append('"'));
            return out.append('"');
        }
        return out.append(
                json instanceof Value value
                        ? ValueWriter.exact(value, Long::toString).text()
                        : json);
    }
}
