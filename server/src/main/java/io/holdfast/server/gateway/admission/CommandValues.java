// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.OptionsProto;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Values of a command. The options in the protobuf files ({@code options.proto}) say which fields contain values, and
 * which operations make the state grow, so this class has no rules for the kinds of objects.
 */
final class CommandValues {
    private final List<Value> stored = new ArrayList<>();
    private int entries;
    private int keys;
    private int largestBytes;
    private int mostParts;
    private boolean grows;
    private boolean overwrites;

    private CommandValues() {}

    static CommandValues of(Command command) {
        CommandValues values = new CommandValues();
        values.read(command);
        return values;
    }

    /** Returns the values that the command stores, including those of map entries. */
    List<Value> stored() {
        return stored;
    }

    /** Returns the number of map entries that the command writes. */
    int entries() {
        return entries;
    }

    /** Returns the number of keys in lists of keys, such as the elements of a set. */
    int keys() {
        return keys;
    }

    /** Returns the bytes of the largest value, whether the command stores it or compares with it. */
    int largestBytes() {
        return largestBytes;
    }

    /** Returns the largest number of parts of one value. */
    int mostParts() {
        return mostParts;
    }

    /** Returns whether the command can make the state grow. */
    boolean grows() {
        return grows;
    }

    /** Returns whether its growth depends on the state. */
    boolean overwrites() {
        return overwrites;
    }

    private void read(Message message) {
        message.getAllFields().forEach((field, content) -> {
            FieldOptions options = field.getOptions();
            grows |= options.getExtension(OptionsProto.stored) || options.getExtension(OptionsProto.grows);
            overwrites |= options.getExtension(OptionsProto.overwrites);
            if (options.getExtension(OptionsProto.isKey)) {
                keys += field.isRepeated() ? ((List<?>) content).size() : 0;
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                List<?> messages = field.isRepeated() ? (List<?>) content : List.of(content);
                messages.forEach(each -> read((Message) each, options));
            }
        });
    }

    private void read(Message message, FieldOptions options) {
        if (message instanceof Value value) {
            add(value, options.getExtension(OptionsProto.stored));
        } else if (message instanceof MapEntry entry) {
            entries++;
            add(entry.getValue(), options.getExtension(OptionsProto.stored));
        } else if (options.getExtension(OptionsProto.oneValue)) {
            largestBytes = Math.max(largestBytes, message.getSerializedSize());
        } else {
            read(message);
        }
    }

    private void add(Value value, boolean isStored) {
        largestBytes = Math.max(largestBytes, bytes(value));
        mostParts = Math.max(mostParts, ValueParts.of(value));
        if (isStored) {
            stored.add(value);
        }
    }

    private static int bytes(Value value) {
        return switch (value.getKindCase()) {
            case BINARY -> value.getBinary().size();
            case TEXT -> value.getTextBytes().size();
            case OPAQUE ->
                value.getOpaque().getPayload().size()
                        + value.getOpaque().getCodecBytes().size();
            case LIST, MAP, BIG_INTEGER -> value.getSerializedSize();
            case NULL, BOOLEAN, INTEGER, REAL, REFERENCE, KIND_NOT_SET -> 0;
        };
    }
}
