// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.BarrierParameters;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.SemaphoreParameters;
import io.holdfast.statemachine.Kinds;
import org.junit.jupiter.api.Test;

class ParameterTextTest {
    /** Parameter that matters only when the object is created, and is not compared later. */
    private static final String INITIAL = "initial";

    @Test
    void describe_namesWhatIsNotAtItsDefault() {
        assertThat(describe(Parameters.newBuilder()
                        .setLock(LockParameters.newBuilder()
                                .setOwnership(Ownership.OWNERSHIP_NONE)
                                .setLockDelayNanos(5))
                        .build()))
                .isEqualTo("parameters {ownership: OWNERSHIP_NONE lock_delay_nanos: 5}");
        assertThat(describe(Parameters.newBuilder()
                        .setSemaphore(
                                SemaphoreParameters.newBuilder().setPermits(3).setBounded(true))
                        .build()))
                .isEqualTo("parameters {permits: 3 bounded: true}");
        assertThat(describe(Parameters.newBuilder()
                        .setBarrier(BarrierParameters.newBuilder().setParties(2).setTimeoutNanos(0))
                        .build()))
                .isEqualTo("parameters {parties: 2 timeout_nanos: 0}");
    }

    @Test
    void describe_leavesOutNoParameter_ofAnyKind() {
        for (FieldDescriptor kind :
                Parameters.getDescriptor().getOneofs().get(0).getFields()) {
            Message.Builder of = Parameters.newBuilder().newBuilderForField(kind);
            assertThat(describe(
                            Parameters.newBuilder().setField(kind, of.build()).build()))
                    .isEqualTo("default parameters");
            for (FieldDescriptor field : kind.getMessageType().getFields()) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && field.getMessageType().getName().equals("RLockParameters")) { // described by its fields
                    for (FieldDescriptor part : field.getMessageType().getFields()) {
                        Message.Builder each = of.newBuilderForField(field).setField(part, other(part));
                        Message table = of.clone().setField(field, each.build()).build();
                        assertThat(describe(Parameters.newBuilder()
                                        .setField(kind, table)
                                        .build()))
                                .startsWith("parameters {" + part.getName() + ": ");
                    }
                } else if (!field.getName().equals(INITIAL)) {
                    Message.Builder one = of.clone().setField(field, other(field));
                    assertThat(describe(Parameters.newBuilder()
                                    .setField(kind, one.build())
                                    .build()))
                            .startsWith("parameters {" + field.getName() + ": ");
                }
            }
        }
    }

    private static String describe(Parameters parameters) {
        return ParameterText.of(new Kinds(), parameters);
    }

    /** Returns a value that is not the field's default. */
    private static Object other(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> 7;
            case LONG -> 7L;
            case BOOLEAN -> true;
            case STRING -> "q";
            case ENUM -> field.getEnumType().findValueByNumber(1);
            default -> throw new AssertionError("no other value for " + field);
        };
    }
}
