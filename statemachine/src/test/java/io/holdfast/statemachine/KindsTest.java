// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.access.Call;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Describes each operation of each kind of the protocol. */
class KindsTest {
    private static final long OBJECT = 7;

    private final Map<String, Call<?, ?>> commands =
            calls(Command.getDefaultInstance(), command -> Kinds.ALL.describe((Command) command));

    @Test
    void command_needsTheRightToWrite_unlessItForcesAReleaseOrSetsARate() {
        assertThat(commands)
                .allSatisfy((name, call) -> assertThat(call.uses())
                        .containsExactly(new Call.Use(
                                OBJECT,
                                name.matches("lock.force_release|rate_limiter.set_rate")
                                        ? Right.RIGHT_MANAGE
                                        : Right.RIGHT_WRITE)));
    }

    @Test
    void query_needsTheRightToRead() {
        assertThat(calls(Query.getDefaultInstance(), query -> Kinds.ALL.describe((Query) query)))
                .containsKey("dict.page")
                .allSatisfy((name, call) ->
                        assertThat(call.uses()).containsExactly(new Call.Use(OBJECT, Right.RIGHT_READ)));
    }

    @Test
    void onlyReleases_mayGiveBack() {
        assertThat(commandsThat(Call::mayGiveBack))
                .containsExactly(
                        "barrier.action_done",
                        "election.resign",
                        "lock.release",
                        "queue.ack",
                        "queue.nack",
                        "semaphore.release");
    }

    @Test
    void onlyCommandsThatReturnValues_haveAVariableResult() {
        assertThat(commandsThat(call -> call.resultSize() == Call.ResultSize.VARIABLE))
                .contains("dict.put", "queue.get")
                .doesNotContain("lock.acquire", "event.set");
    }

    private Stream<String> commandsThat(Predicate<Call<?, ?>> test) {
        return commands.keySet().stream().filter(name -> test.test(commands.get(name)));
    }

    /** Returns the calls by names such as "lock.acquire", and checks the numbers of their operations. */
    private static Map<String, Call<?, ?>> calls(Message empty, Function<Message, Call<?, ?>> describe) {
        Map<String, Call<?, ?>> calls = new TreeMap<>();
        for (FieldDescriptor kind :
                empty.getDescriptorForType().getOneofs().get(0).getFields()) {
            Message ofKind = (Message) empty.getField(kind);
            FieldDescriptor object = kind.getMessageType().findFieldByName("object");
            if (object == null || kind.getMessageType().getRealOneofs().isEmpty()) {
                continue;
            }
            for (FieldDescriptor operation :
                    kind.getMessageType().getRealOneofs().get(0).getFields()) {
                Message request = ofKind.toBuilder()
                        .setField(object, OBJECT)
                        .setField(operation, ofKind.getField(operation))
                        .build();
                Call<?, ?> call =
                        describe.apply(empty.toBuilder().setField(kind, request).build());
                assertThat(call.operation()).as(operation.getFullName()).isEqualTo(operation.getNumber());
                calls.put(kind.getName() + "." + operation.getName(), call);
            }
        }
        return calls;
    }
}
