// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names the operations and options of the protocol by their paths, such as {@code command.dict.put.ttl_nanos}. Each
 * value of an enum but its default counts, and guards count once for each case of a command.
 */
final class Features {

    /** Messages that are data, not options, and the commands and queries within a transaction. */
    private static final Set<Descriptor> DATA =
            Set.of(Value.getDescriptor(), MapEntry.getDescriptor(), Command.getDescriptor(), Query.getDescriptor());

    private static final FieldDescriptor GUARDS =
            Command.getDescriptor().findFieldByNumber(Command.GUARDS_FIELD_NUMBER);

    private Features() {}

    /** Returns all features that the descriptors declare. */
    static Set<String> all() {
        Set<String> all = new TreeSet<>();
        declare("command", Command.getDescriptor(), all);
        declare("query", Query.getDescriptor(), all);
        // Only the HTTP API sets these fields, within a node.
        all.removeIf(feature -> feature.matches("(command|query)\\.(name|opening|(cancel\\.)?request_\\w+)"));
        return all;
    }

    private static void declare(String parent, Descriptor type, Set<String> features) {
        for (FieldDescriptor field : type.getFields()) {
            if (field.equals(GUARDS)) {
                continue;
            }
            String path = path(parent, field);
            features.add(path);
            if (isOperation(field)) {
                features.add(path + ".guards");
            }
            if (hasOptions(field)) {
                declare(path, field.getMessageType(), features);
            } else if (field.getType() == FieldDescriptor.Type.ENUM) {
                field.getEnumType().getValues().stream().skip(1).forEach(value -> features.add(path + "=" + value));
            }
        }
    }

    /** Returns the features that a request uses: the fields that are present, or differ from their defaults. */
    static Set<String> of(Request request) {
        Set<String> used = new TreeSet<>();
        collect("command", request.getCommand(), used);
        collect("query", request.getQuery(), used);
        return used;
    }

    private static void collect(String parent, Message message, Set<String> features) {
        message.getAllFields().forEach((field, value) -> {
            if (field.equals(GUARDS)) {
                return;
            }
            String path = path(parent, field);
            features.add(path);
            if (isOperation(field) && message.getRepeatedFieldCount(GUARDS) > 0) {
                features.add(path + ".guards");
            }
            for (Object element : value instanceof List<?> list ? list : List.of(value)) {
                if (hasOptions(field)) {
                    collect(path, (Message) element, features);
                } else if (element instanceof EnumValueDescriptor) {
                    features.add(path + "=" + element);
                }
            }
        });
    }

    /** Returns the path of a field. Parameters are the same for an object with a name and for one without. */
    private static String path(String parent, FieldDescriptor field) {
        return field.getContainingType().equals(Parameters.getDescriptor())
                ? "parameters." + field.getName()
                : parent + "." + field.getName();
    }

    private static boolean isOperation(FieldDescriptor field) {
        return field.getContainingType().equals(Command.getDescriptor()) && field.getRealContainingOneof() != null;
    }

    private static boolean hasOptions(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.MESSAGE && !DATA.contains(field.getMessageType());
    }
}
