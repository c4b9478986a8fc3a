// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueCommand;
import io.holdfast.protocol.v1.ValueCompareAndSet;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.SingleValue;
import io.holdfast.statemachine.values.ValueRules;

/** Rules of a Value that stores any value. Unlike a typed cell, it has usage and references. */
record AnyValue(ApplyContext context, ObjectId object) {
    CommandOutcome apply(ValueCommand command) {
        Value held = SingleValue.CONTENT.of(context.rows(), object);
        return switch (command.getOperationCase()) {
            case SET -> replace(held, command.getSet().getValue(), CommandOutcome.acknowledged());
            case GET_AND_SET -> replace(held, command.getGetAndSet().getValue(), ValueMachine.reply(held));
            case COMPARE_AND_SET -> compareAndSet(held, command.getCompareAndSet());
            case GET_AND_ADD, ADD_AND_GET ->
                CommandOutcome.refused(
                        RefusalCode.WRONG_TYPE,
                        "A value of typecode O cannot add. Use compare-and-set, or the typecode of a number.");
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome compareAndSet(Value held, ValueCompareAndSet command) {
        String problem = ValueRules.problem(command.getExpected());
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        if (ValueRules.matches(held, command.getExpected(), command.getExact())) {
            return replace(held, command.getUpdate(), CommandOutcome.decided(true));
        }
        CommandOutcome refusal = SingleValue.CONTENT.refusal(context, command.getUpdate());
        return refusal != null ? refusal : CommandOutcome.decided(false);
    }

    private CommandOutcome replace(Value held, Value update, CommandOutcome outcome) {
        CommandOutcome refusal = SingleValue.CONTENT.refusal(context, update);
        if (refusal != null) {
            return refusal;
        }
        SingleValue.CONTENT.store(context, object, update);
        context.events().record(object, event -> event.setValue(update));
        context.handles().retainResults(outcome);
        context.references().releaseAll(held); // last, because it may delete this object
        return outcome;
    }
}
