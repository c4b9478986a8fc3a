// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.MessageOrBuilder;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.client.observe.CallObserver;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import java.util.Locale;
import java.util.Optional;

/** Reports commands and queries to observers. The names of operations are those of the protobuf fields. */
final class ObservedRequests {
    private ObservedRequests() {}

    static void begin(Observers observers, PendingRequest pending) {
        if (!observers.all().isEmpty()) {
            CallObserver.Call call = observers.begin(operation(pending.content()));
            pending.onCompletion(completion -> call.end(result(completion)));
        }
    }

    private static String operation(MessageOrBuilder request) {
        FieldDescriptor kind = choice(request).orElseThrow();
        return kind.getName()
                + choice((MessageOrBuilder) request.getField(kind))
                        .map(field -> "." + field.getName())
                        .orElse("");
    }

    private static Optional<FieldDescriptor> choice(MessageOrBuilder message) {
        return message.getDescriptorForType().getRealOneofs().stream()
                .findFirst()
                .map(message::getOneofFieldDescriptor);
    }

    private static String result(Completion completion) {
        if (completion instanceof Completion.CommandOutcome decided) {
            Outcome outcome = decided.outcome();
            return outcome.hasRefused()
                    ? code(outcome.getRefused())
                    : outcome.getDone().hasTimedOut() ? "timed_out" : "done";
        }
        if (completion instanceof Completion.QueryAnswer answer) {
            return answer.received().hasRefused() ? code(answer.received().getRefused()) : "done";
        }
        return completion.isWithdrawn() ? "cancelled" : "failed";
    }

    private static String code(Refusal refusal) {
        return refusal.getCode().name().toLowerCase(Locale.ROOT);
    }
}
