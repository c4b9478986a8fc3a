// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.statemachine.array.ArrayMachine;
import io.holdfast.statemachine.barrier.BarrierMachine;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.KindMachine;
import io.holdfast.statemachine.core.KindRegistry;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.dict.DictMachine;
import io.holdfast.statemachine.event.EventMachine;
import io.holdfast.statemachine.latch.LatchMachine;
import io.holdfast.statemachine.list.ListMachine;
import io.holdfast.statemachine.lock.ConditionMachine;
import io.holdfast.statemachine.lock.LockMachine;
import io.holdfast.statemachine.namespace.NamespaceMachine;
import io.holdfast.statemachine.queue.QueueMachine;
import io.holdfast.statemachine.semaphore.SemaphoreMachine;
import io.holdfast.statemachine.value.ValueMachine;

/**
 * Registers every kind of object. Each switch has a case per kind and no default, so that the compiler asks for a new
 * kind here. Everything else about a kind is in its package, behind its machine.
 */
public final class Kinds implements KindRegistry {
    private final LockMachine lock = new LockMachine();
    private final ConditionMachine condition = new ConditionMachine();
    private final SemaphoreMachine semaphore = new SemaphoreMachine();
    private final BarrierMachine barrier = new BarrierMachine();
    private final EventMachine event = new EventMachine();
    private final LatchMachine latch = new LatchMachine();
    private final QueueMachine queue = new QueueMachine();
    private final ValueMachine value = new ValueMachine();
    private final DictMachine dict = new DictMachine();
    private final ListMachine list = new ListMachine();
    private final NamespaceMachine namespace = new NamespaceMachine();
    private final ArrayMachine array = new ArrayMachine();

    @Override
    public KindMachine of(Kind kind) {
        return switch (kind) {
            case KIND_LOCK, KIND_RLOCK -> lock;
            case KIND_CONDITION -> condition;
            case KIND_SEMAPHORE -> semaphore;
            case KIND_BARRIER -> barrier;
            case KIND_EVENT -> event;
            case KIND_LATCH -> latch;
            case KIND_QUEUE -> queue;
            case KIND_VALUE -> value;
            case KIND_DICT -> dict;
            case KIND_LIST -> list;
            case KIND_NAMESPACE -> namespace;
            case KIND_ARRAY -> array;
            case KIND_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalStateException("no object is of kind " + kind);
        };
    }

    @Override
    public Kind kindOf(Parameters parameters) {
        return switch (parameters.getKindCase()) {
            case LOCK -> Kind.KIND_LOCK;
            case RLOCK -> Kind.KIND_RLOCK;
            case CONDITION -> Kind.KIND_CONDITION;
            case SEMAPHORE -> Kind.KIND_SEMAPHORE;
            case BARRIER -> Kind.KIND_BARRIER;
            case EVENT -> Kind.KIND_EVENT;
            case LATCH -> Kind.KIND_LATCH;
            case QUEUE -> Kind.KIND_QUEUE;
            case VALUE -> Kind.KIND_VALUE;
            case DICT -> Kind.KIND_DICT;
            case LIST -> Kind.KIND_LIST;
            case NAMESPACE -> Kind.KIND_NAMESPACE;
            case ARRAY -> Kind.KIND_ARRAY;
            case KIND_NOT_SET -> Kind.KIND_UNSPECIFIED;
        };
    }

    @Override
    public CommandOutcome apply(ApplyContext context, Command command) {
        return switch (command.getOperationCase()) {
            case OPEN -> context.objects().open(command.getOpen());
            case DELETE -> context.objects().delete(command.getDelete().getName());
            case CREATE -> context.objects().create(command.getCreate());
            case DROP -> context.objects().drop(new ObjectId(command.getDrop().getObject()));
            case CANCEL -> context.waiters().cancel(command.getCancel().getSequence());
            case REFUSED -> new CommandOutcome.Refused(command.getRefused());
            case LOCK -> lock.apply(context, command.getLock());
            case CONDITION -> condition.apply(context, command.getCondition());
            case SEMAPHORE -> semaphore.apply(context, command.getSemaphore());
            case BARRIER -> barrier.apply(context, command.getBarrier());
            case EVENT -> event.apply(context, command.getEvent());
            case LATCH -> latch.apply(context, command.getLatch());
            case QUEUE -> queue.apply(context, command.getQueue());
            case VALUE -> value.apply(context, command.getValue());
            case DICT -> dict.apply(context, command.getDict());
            case LIST -> list.apply(context, command.getList());
            case NAMESPACE -> namespace.apply(context, command.getNamespace());
            case ARRAY -> array.apply(context, command.getArray());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    /** Answers a query for one object; a query of another type is not supported. */
    Answer.Builder answer(ReadContext context, Query query) {
        return switch (query.getQuestionCase()) {
            case EVENT -> event.answer(context, query.getEvent());
            case LATCH -> latch.answer(context, query.getLatch());
            case QUEUE -> queue.answer(context, query.getQueue());
            case VALUE -> value.answer(context, query.getValue());
            case DICT -> dict.answer(context, query.getDict());
            case LIST -> list.answer(context, query.getList());
            case NAMESPACE -> namespace.answer(context, query.getNamespace());
            case ARRAY -> array.answer(context, query.getArray());
            case INSPECT, NAMES, OPEN_CURSOR, CLOSE_CURSOR, QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }
}
