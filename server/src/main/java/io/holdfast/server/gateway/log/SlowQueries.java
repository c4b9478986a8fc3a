// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.v1.OptionsProto;
import io.holdfast.protocol.v1.Query;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.access.Call;
import java.util.BitSet;

/**
 * Finds queries that may occupy the thread that applies entries for several milliseconds. The option {@code slow} marks
 * them in the protobuf files.
 */
public final class SlowQueries {
    /** Bits that hold the number of an operation; the number of the kind is above them. */
    private static final int OPERATION_BITS = 6;

    private static final BitSet SLOW = readOptions();

    private SlowQueries() {}

    public static boolean contains(Query query) {
        return contains(query, Kinds.ALL.describe(query));
    }

    /** Returns the same for a query with this description. */
    public static boolean contains(Query query, Call<?, ?> call) {
        return SLOW.get(index(query.getQuestionCase().getNumber(), call.operation()));
    }

    private static BitSet readOptions() {
        BitSet slow = new BitSet();
        for (FieldDescriptor kind : Query.getDescriptor().getFields()) {
            if (isSlow(kind)) {
                slow.set(index(kind.getNumber(), 0));
            }
            if (kind.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                Descriptor questions = kind.getMessageType();
                questions.getFields().stream()
                        .filter(SlowQueries::isSlow)
                        .forEach(question -> slow.set(index(kind.getNumber(), question.getNumber())));
            }
        }
        return slow;
    }

    private static boolean isSlow(FieldDescriptor field) {
        return field.getOptions().getExtension(OptionsProto.slow);
    }

    private static int index(int kind, int operation) {
        return kind << OPERATION_BITS | operation;
    }
}
