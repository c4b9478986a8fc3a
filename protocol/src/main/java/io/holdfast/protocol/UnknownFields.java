// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Finds fields that this version does not support. Each command is searched, so the search reads only fields with
 * messages: {@link Message#getAllFields()} would build a map of all fields for each message. The most frequent
 * commands need no reflection, which is slow on a node that has just started.
 *
 * <p>Safe for any thread.
 */
public final class UnknownFields {
    private static final ConcurrentMap<Descriptor, MessageFields> FIELDS = new ConcurrentHashMap<>();

    private UnknownFields() {}

    /** Returns whether the message, or a message in it, has a field that this version does not support. */
    public static boolean areIn(Message message) {
        if (hasOwn(message)) {
            return true;
        }
        if (message instanceof Value value) {
            return switch (value.getKindCase()) {
                case BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, KIND_NOT_SET -> false;
                case NULL, LIST, MAP, REFERENCE, OPAQUE -> areBelow(value);
            };
        }
        return (message instanceof Command command && command.getGuardsCount() == 0 && !command.hasOpening())
                ? areInOperation(command)
                : areBelow(message);
    }

    private static boolean areInOperation(Command command) {
        if (command.hasLock()) {
            LockCommand lock = command.getLock();
            return hasOwn(lock)
                    || (lock.hasAcquire()
                            ? hasOwn(lock.getAcquire())
                            : lock.hasRelease() ? hasOwn(lock.getRelease()) : areBelow(lock));
        }
        DictCommand dict = command.getDict();
        if (dict.hasPut() && !dict.hasBinding()) {
            return hasOwn(dict)
                    || hasOwn(dict.getPut())
                    || areIn(dict.getPut().getKey())
                    || areIn(dict.getPut().getValue());
        }
        QueueCommand queue = command.getQueue();
        if (queue.hasPut()) {
            return hasOwn(queue)
                    || hasOwn(queue.getPut())
                    || areInAny(queue.getPut().getValuesList());
        }
        return queue.hasGet() ? hasOwn(queue) || hasOwn(queue.getGet()) : areBelow(command);
    }

    private static boolean areInAny(List<?> messages) {
        for (Object message : messages) {
            if (areIn((Message) Objects.requireNonNull(message))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasOwn(Message message) {
        return !message.getUnknownFields().isEmpty();
    }

    private static boolean areBelow(Message message) {
        return fields(message.getDescriptorForType()).anyHolds(message);
    }

    private static MessageFields fields(Descriptor type) {
        MessageFields known = FIELDS.get(type);
        return known != null ? known : FIELDS.computeIfAbsent(type, MessageFields::of);
    }

    /** Fields with messages, for one message type. */
    private record MessageFields(
            List<OneofDescriptor> oneofs, List<FieldDescriptor> singular, List<FieldDescriptor> repeated) {
        static MessageFields of(Descriptor type) {
            List<FieldDescriptor> all =
                    type.getFields().stream().filter(MessageFields::isMessage).toList();
            return new MessageFields(
                    all.stream()
                            .map(FieldDescriptor::getRealContainingOneof)
                            .filter(Objects::nonNull)
                            .distinct()
                            .toList(),
                    all.stream()
                            .filter(field -> field.getRealContainingOneof() == null && !field.isRepeated())
                            .toList(),
                    all.stream().filter(FieldDescriptor::isRepeated).toList());
        }

        private static boolean isMessage(FieldDescriptor field) {
            return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        }

        /** Returns whether a message in one of these fields has an unsupported field. */
        boolean anyHolds(Message message) {
            for (OneofDescriptor oneof : oneofs) {
                FieldDescriptor set = message.getOneofFieldDescriptor(oneof);
                if (set != null && isMessage(set) && areIn((Message) message.getField(set))) {
                    return true;
                }
            }
            for (FieldDescriptor field : singular) {
                if (message.hasField(field) && areIn((Message) message.getField(field))) {
                    return true;
                }
            }
            for (FieldDescriptor field : repeated) {
                if (areInAny((List<?>) message.getField(field))) {
                    return true;
                }
            }
            return false;
        }
    }
}
