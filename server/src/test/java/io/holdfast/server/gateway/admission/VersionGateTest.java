// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.log.VersionGate;
import io.holdfast.statemachine.core.RequestKeys;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VersionGateTest {
    private static Command admit(Command command, int clusterVersion) {
        return new Admission(
                        1_000,
                        Optional::empty,
                        bound -> {},
                        new VersionGate(() -> clusterVersion, message -> 2),
                        name -> false)
                .admit(command);
    }

    @Test
    void commandAboveTheClusterVersion_entersTheLogAsARefusal() {
        Command command = Requests.add(7, 1, 1);

        Command refused = admit(command, 1);

        assertThat(refused.getSequence()).isEqualTo(7);
        assertThat(refused.getRefused().getCode()).isEqualTo(RefusalCode.UNSUPPORTED);
        assertThat(refused.getRefused().getDetail()).contains("needs cluster version 2");
        assertThat(admit(command, 2)).isEqualTo(command);
    }

    @Test
    void refusal_keepsOnlyTheSequenceAndTheAcknowledgements() {
        Command.Builder command = Requests.add(7, 1, 1).toBuilder();
        for (FieldDescriptor field : Command.getDescriptor().getFields()) {
            if (field.getRealContainingOneof() == null) {
                Object value = anyValue(command, field);
                command.setField(field, field.isRepeated() ? List.of(value) : value);
            }
        }

        Command refused = admit(command.build(), 1);

        assertThat(refused.getAllFields().keySet())
                .extracting(FieldDescriptor::getName)
                .containsExactly("sequence", "acknowledged", "refused");
        assertThat(refused.getAcknowledgedList()).containsExactly(1L);
    }

    private static Object anyValue(Command.Builder command, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case LONG -> 1L;
            case INT -> 1;
            case BOOLEAN -> true;
            case STRING -> "text";
            case BYTE_STRING -> ByteString.copyFrom(new byte[RequestKeys.KEY_BYTES]);
            case MESSAGE -> command.newBuilderForField(field).build();
            default -> throw new AssertionError("add a value for " + field);
        };
    }
}
