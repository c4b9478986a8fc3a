// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.holdfast.cli.common.UnitFormat;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Owner;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WaitersInspection;
import io.holdfast.server.json.ValueWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats an inspection: one line for the object, and one line for each parameter and each field of its state. The
 * labels are the names of the protobuf fields, so this class has no rules for the kinds of objects.
 */
final class InspectionText {
    private static final String NANOS = "_nanos";
    private static final String TOTAL = "_total";

    private InspectionText() {}

    static String of(Inspection inspection) {
        Map<String, String> lines = new LinkedHashMap<>(); // a kind may have a parameter and a state of the same name
        addContent(lines, inspection.getParameters());
        addContent(lines, inspection);
        if (inspection.getParameters().hasAttachment()) {
            lines.put("attachment", inline(inspection.getParameters().getAttachment()));
        }
        if (inspection.getFeedsCount() > 0) {
            lines.put("feeds", list(inspection.getFeedsCount(), inspection.getFeedsList()));
        }
        if (inspection.hasTtlNanos()) {
            lines.put("time to live", UnitFormat.seconds(inspection.getTtlNanos()));
        }
        String head = kind(inspection.getKind()) + " '" + Printable.line(inspection.getName()) + "', object "
                + Long.toUnsignedString(inspection.getObject()) + ", created at revision " + inspection.getCreated();
        return lines.entrySet().stream()
                .map(line -> "\n  " + line.getKey() + ": " + line.getValue())
                .collect(Collectors.joining("", head, ""));
    }

    static String kind(Kind kind) {
        return kind == Kind.UNRECOGNIZED ? "unknown" : name(kind.getValueDescriptor());
    }

    /** Adds the fields of the message that is set in a oneof: the parameters or the state of one kind. */
    private static void addContent(Map<String, String> lines, Message message) {
        for (OneofDescriptor oneof : message.getDescriptorForType().getRealOneofs()) {
            FieldDescriptor content = message.getOneofFieldDescriptor(oneof);
            if (content != null) {
                addFields(lines, (Message) message.getField(content));
            }
        }
    }

    private static void addFields(Map<String, String> lines, Message message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean isUnset = field.hasPresence() && !message.hasField(field);
            boolean isZeroTime =
                    field.getName().endsWith(NANOS) && message.getField(field).equals(0L);
            if (!isUnset && !isZeroTime && !field.getName().endsWith(TOTAL)) {
                lines.put(label(field), text(message, field));
            }
        }
    }

    private static String text(Message message, FieldDescriptor field) {
        Object content = message.getField(field);
        if (content instanceof WaitersInspection waiters) {
            return list(waiters.getTotal(), waiters.getFirstList());
        }
        FieldDescriptor total = message.getDescriptorForType().findFieldByName(field.getName() + TOTAL);
        return total == null ? text(field, content) : list((long) message.getField(total), (List<?>) content);
    }

    /** Formats the first elements of a list in one line each, after their total number. */
    private static String list(long total, List<?> first) {
        StringBuilder text = new StringBuilder(Long.toUnsignedString(total));
        first.forEach(element -> text.append("\n    ").append(inline((Message) element)));
        return total > first.size() ? text.append("\n    …").toString() : text.toString();
    }

    private static String text(FieldDescriptor field, Object content) {
        return field.isRepeated()
                ? ((List<?>) content)
                        .stream().map(element -> single(field, element)).collect(Collectors.joining(", ", "[", "]"))
                : single(field, content);
    }

    private static String single(FieldDescriptor field, Object content) {
        if (field.getName().endsWith(NANOS)) {
            return UnitFormat.seconds((long) content);
        }
        return switch (field.getType()) {
            case BOOL -> (boolean) content ? "yes" : "no";
            case UINT64 -> Long.toUnsignedString((long) content);
            case STRING -> "'" + Printable.line((String) content) + "'";
            case ENUM -> name((EnumValueDescriptor) content);
            case MESSAGE -> inline((Message) content);
            default -> content.toString();
        };
    }

    /** Formats a message in one line. A field has a label, unless it is the only one or an owner. */
    private static String inline(Message message) {
        if (message instanceof Owner owner) {
            return owner(owner);
        }
        if (message instanceof Value value) {
            return Printable.line(ValueWriter.summary(value));
        }
        Map<FieldDescriptor, Object> fields = message.getAllFields();
        return fields.entrySet().stream()
                .map(field -> {
                    boolean isLabelled = fields.size() > 1 && !(field.getValue() instanceof Owner);
                    return (isLabelled ? label(field.getKey()) + " " : "") + text(field.getKey(), field.getValue());
                })
                .collect(Collectors.joining(", "));
    }

    private static String owner(Owner owner) {
        return "session " + Long.toUnsignedString(owner.getSession()) + ", tag " + Long.toUnsignedString(owner.getTag())
                + ", client '" + Printable.line(owner.getClientName()) + "' on " + Printable.line(owner.getHost());
    }

    private static String label(FieldDescriptor field) {
        return field.getName().replaceFirst(NANOS + "$", "_time").replace('_', ' ');
    }

    /** Returns the name of an enum's value without the prefix that repeats the name of the enum. */
    private static String name(EnumValueDescriptor value) {
        String type = value.getType().getName().replaceAll("(?<=[a-z])(?=[A-Z])", "_") + "_";
        String name = value.getName().toLowerCase(Locale.ROOT);
        String prefix = type.toLowerCase(Locale.ROOT);
        return (name.startsWith(prefix) ? name.substring(prefix.length()) : name).replace('_', ' ');
    }
}
