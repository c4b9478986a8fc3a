// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.fuzz;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Creates random messages of any type from their descriptors, and damages bytes. */
record Mutations(Random random) {
    private static final long[] EDGES = {
        0, 1, -1, 2, 100, 1 << 20, Integer.MAX_VALUE, 1L << 32, Long.MAX_VALUE, Long.MIN_VALUE
    };
    private static final List<String> TEXTS =
            List.of("", "a", "b", "fuzz/1", "fuzz/2", "q", "d", "~", "\0", "é€", "x".repeat(600));

    /** Fields that are set rarely, because most requests with them are refused at once. */
    private static final Pattern OF_CALLS = Pattern.compile("holdfast.v1.(Command|Query).(name|opening|request_key)");

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Sets one field of each oneof, and about half of the others. Fields named object get one of the ids. */
    Message fill(Message.Builder message, List<Long> objects, int depth) {
        Descriptors.Descriptor type = message.getDescriptorForType();
        List<Descriptors.FieldDescriptor> fields = new ArrayList<>();
        type.getRealOneofs().forEach(oneof -> fields.add(pick(oneof.getFields())));
        type.getFields().stream()
                .filter(field -> field.getRealContainingOneof() == null)
                .filter(field -> !OF_CALLS.matcher(field.getFullName()).matches() || random.nextInt(16) == 0)
                .filter(field -> field.getName().equals("object") || random.nextBoolean())
                .forEach(fields::add);
        for (Descriptors.FieldDescriptor field : depth == 0 ? List.<Descriptors.FieldDescriptor>of() : fields) {
            if (field.isRepeated()) {
                IntStream.range(0, random.nextInt(4))
                        .forEach(i -> message.addRepeatedField(field, value(message, field, objects, depth)));
            } else {
                message.setField(field, value(message, field, objects, depth));
            }
        }
        return message.build();
    }

    private Object value(Message.Builder message, Descriptors.FieldDescriptor field, List<Long> objects, int depth) {
        long number = random.nextInt(3) == 0 ? EDGES[random.nextInt(EDGES.length)] : random.nextInt(5);
        return switch (field.getJavaType()) {
            case INT -> (Object) (int) number;
            case LONG -> field.getName().equals("object") && !objects.isEmpty() ? pick(objects) : (Object) number;
            case FLOAT -> (Object) (float) number;
            case DOUBLE -> (Object) Double.longBitsToDouble(number);
            case BOOLEAN -> random.nextBoolean();
            case STRING -> pick(TEXTS);
            case BYTE_STRING -> ByteString.copyFrom(bytes(random.nextInt(20)));
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(5));
            case MESSAGE -> fill(message.newBuilderForField(field), objects, depth - 1);
        };
    }

    byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns the input truncated, changed, repeated, with an unknown field, or replaced. Some are 9 MiB long. */
    byte[] damage(byte[] input) {
        if (random.nextInt(5_000) == 0) {
            return Arrays.copyOf(input, 9 << 20);
        }
        byte[] changed = input.clone();
        for (int flips = 1 + random.nextInt(3); flips > 0 && changed.length > 0; flips--) {
            changed[random.nextInt(changed.length)] = (byte) random.nextInt();
        }
        return switch (random.nextInt(6)) {
            case 0 -> Arrays.copyOf(input, random.nextInt(input.length + 1));
            case 1 -> Bytes.concat(input, input);
            case 2 -> Bytes.concat(input, new byte[] {(byte) 0xf8, 0x7f, 1}); // field 2,047
            case 3 -> bytes(random.nextInt(200));
            default -> changed;
        };
    }
}
