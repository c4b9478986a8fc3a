// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static io.holdfast.statemachine.access.Call.ResultSize.SMALL;
import static io.holdfast.statemachine.access.Call.ResultSize.VARIABLE;

import com.google.protobuf.Internal.EnumLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.access.Call.ResultSize;
import io.holdfast.statemachine.array.ArrayMachine;
import io.holdfast.statemachine.array.ArrayQueryHandler;
import io.holdfast.statemachine.barrier.BarrierMachine;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.CommandRules;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.KindMachine;
import io.holdfast.statemachine.core.KindRegistry;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.dict.DictMachine;
import io.holdfast.statemachine.dict.DictQueryHandler;
import io.holdfast.statemachine.dict.SetMachine;
import io.holdfast.statemachine.event.EventMachine;
import io.holdfast.statemachine.latch.LatchMachine;
import io.holdfast.statemachine.list.ListMachine;
import io.holdfast.statemachine.list.ListQueryHandler;
import io.holdfast.statemachine.lock.ConditionMachine;
import io.holdfast.statemachine.lock.ElectionMachine;
import io.holdfast.statemachine.lock.LockMachine;
import io.holdfast.statemachine.lock.LockTableMachine;
import io.holdfast.statemachine.lock.ReadWriteLockMachine;
import io.holdfast.statemachine.namespace.NamespaceMachine;
import io.holdfast.statemachine.namespace.NamespaceQueryHandler;
import io.holdfast.statemachine.queue.QueueMachine;
import io.holdfast.statemachine.ratelimiter.RateLimiterMachine;
import io.holdfast.statemachine.semaphore.SemaphoreMachine;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.value.ValueMachine;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registers every kind of object. Each switch has a case per kind and no default, so that the compiler asks for a new
 * kind here. docs/adding-an-object.md lists the other places.
 */
public final class Kinds implements KindRegistry {
    /** The registry. It has no state, so any thread may use it. */
    public static final Kinds ALL = new Kinds();

    private final LockMachine lock = new LockMachine();
    private final LockTableMachine lockTable = new LockTableMachine(lock);
    private final ReadWriteLockMachine readWriteLock = new ReadWriteLockMachine(lock);
    private final ConditionMachine condition = new ConditionMachine();
    private final SemaphoreMachine semaphore = new SemaphoreMachine();
    private final BarrierMachine barrier = new BarrierMachine();
    private final EventMachine event = new EventMachine();
    private final LatchMachine latch = new LatchMachine();
    private final RateLimiterMachine rateLimiter = new RateLimiterMachine();
    private final QueueMachine queue = new QueueMachine();
    private final ValueMachine value = new ValueMachine();
    private final DictMachine dict = new DictMachine();
    private final SetMachine set = new SetMachine();
    private final ListMachine list = new ListMachine();
    private final NamespaceMachine namespace = new NamespaceMachine();
    private final ArrayMachine array = new ArrayMachine();
    private final ElectionMachine election = new ElectionMachine(lock);
    private final CommandRules rules = new KindCommandRules(list);

    @Override
    public CommandRules rules() {
        return rules;
    }

    @Override
    public KindMachine of(Kind kind) {
        return switch (kind) {
            case KIND_LOCK, KIND_RLOCK -> lock;
            case KIND_LOCK_TABLE -> lockTable;
            case KIND_READ_WRITE_LOCK -> readWriteLock;
            case KIND_CONDITION -> condition;
            case KIND_SEMAPHORE -> semaphore;
            case KIND_BARRIER -> barrier;
            case KIND_EVENT -> event;
            case KIND_LATCH -> latch;
            case KIND_ELECTION -> election;
            case KIND_RATE_LIMITER -> rateLimiter;
            case KIND_QUEUE -> queue;
            case KIND_VALUE -> value;
            case KIND_DICT -> dict;
            case KIND_SET -> set;
            case KIND_LIST -> list;
            case KIND_NAMESPACE -> namespace;
            case KIND_ARRAY -> array;
            case KIND_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalStateException("no object is of kind " + kind);
        };
    }

    @Override
    public List<Table<?>> tables() {
        Stream<Table<?>> ofKinds = Stream.of(Kind.values())
                .filter(kind -> kind != Kind.KIND_UNSPECIFIED && kind != Kind.UNRECOGNIZED)
                .flatMap(kind -> of(kind).tables().stream());
        return Stream.concat(Tables.declared().stream(), ofKinds).distinct().toList();
    }

    @Override
    public Kind kindOf(Parameters parameters) {
        return switch (parameters.getKindCase()) {
            case LOCK -> Kind.KIND_LOCK;
            case RLOCK -> Kind.KIND_RLOCK;
            case LOCK_TABLE -> Kind.KIND_LOCK_TABLE;
            case READ_WRITE_LOCK -> Kind.KIND_READ_WRITE_LOCK;
            case CONDITION -> Kind.KIND_CONDITION;
            case SEMAPHORE -> Kind.KIND_SEMAPHORE;
            case BARRIER -> Kind.KIND_BARRIER;
            case EVENT -> Kind.KIND_EVENT;
            case LATCH -> Kind.KIND_LATCH;
            case ELECTION -> Kind.KIND_ELECTION;
            case RATE_LIMITER -> Kind.KIND_RATE_LIMITER;
            case QUEUE -> Kind.KIND_QUEUE;
            case VALUE -> Kind.KIND_VALUE;
            case DICT -> Kind.KIND_DICT;
            case SET -> Kind.KIND_SET;
            case LIST -> Kind.KIND_LIST;
            case NAMESPACE -> Kind.KIND_NAMESPACE;
            case ARRAY -> Kind.KIND_ARRAY;
            case KIND_NOT_SET -> Kind.KIND_UNSPECIFIED;
        };
    }

    @Override
    public Call<ApplyContext, CommandOutcome> describe(Command command) {
        return switch (command.getOperationCase()) { // long, because it is the one list of all commands
            case OPEN ->
                creation(
                        command.getOpen().getParameters(),
                        context -> context.objects().open(command.getOpen()));
            case CREATE ->
                creation(
                        command.getCreate().getParameters(),
                        context -> context.objects().create(command.getCreate()));
            case DELETE ->
                general(context -> context.objects().delete(command.getDelete().getName()));
            case EXPIRE -> general(context -> context.objects().expiry().set(command.getExpire()));
            case RETAIN ->
                general(context -> context.handles()
                        .retain(new ObjectId(command.getRetain().getObject())));
            case DROP ->
                general(context -> context.handles()
                                .drop(new ObjectId(command.getDrop().getObject())))
                        .givingBackIf(true);
            case CANCEL ->
                general(context -> command.getCancel().getRequestKey().isEmpty()
                                ? context.waiters().cancel(command.getCancel().getSequence())
                                : context.requestKeys()
                                        .cancel(command.getCancel().getRequestKey()))
                        .givingBackIf(true);
            case TRANSACTION -> TransactionCalls.describe(this, command.getTransaction());
            case SUBSCRIBE ->
                general(context ->
                        context.feeds().subscribe(command.getSubscribe().getFeed()));
            case REFUSED -> general(context -> new CommandOutcome.Refused(command.getRefused()));
            case OPERATION_NOT_SET -> general(context -> CommandOutcome.unsupported());
            case LOCK -> {
                var it = command.getLock();
                Right right = it.hasForceRelease() ? Right.RIGHT_MANAGE : Right.RIGHT_WRITE;
                var machine = it.getShared() ? readWriteLock : it.getKey().isEmpty() ? lock : lockTable;
                yield command(
                                it.getOperationCase(),
                                it.getObject(),
                                right,
                                SMALL,
                                context -> machine.apply(context, it))
                        .givingBackIf(it.hasRelease());
            }
            case CONDITION -> {
                var it = command.getCondition();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> condition.apply(context, it));
            }
            case SEMAPHORE -> {
                var it = command.getSemaphore();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> semaphore.apply(context, it))
                        .givingBackIf(it.hasRelease());
            }
            case BARRIER -> {
                var it = command.getBarrier();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> barrier.apply(context, it))
                        .givingBackIf(it.hasActionDone());
            }
            case EVENT -> {
                var it = command.getEvent();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> event.apply(context, it));
            }
            case LATCH -> {
                var it = command.getLatch();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> latch.apply(context, it));
            }
            case ELECTION -> {
                var it = command.getElection();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> election.apply(context, it))
                        .givingBackIf(it.hasResign());
            }
            case RATE_LIMITER -> {
                var it = command.getRateLimiter();
                Right right = it.hasSetRate() ? Right.RIGHT_MANAGE : Right.RIGHT_WRITE;
                yield command(
                        it.getOperationCase(), it.getObject(), right, SMALL, context -> rateLimiter.apply(context, it));
            }
            case QUEUE -> {
                var it = command.getQueue();
                yield write(it.getOperationCase(), it.getObject(), VARIABLE, context -> queue.apply(context, it))
                        .alsoUsing(it.getRedrive().getDeadLetter(), Right.RIGHT_WRITE)
                        .givingBackIf(it.hasAck() || it.hasNack());
            }
            case VALUE -> {
                var it = command.getValue();
                yield write(it.getOperationCase(), it.getObject(), VARIABLE, context -> value.apply(context, it));
            }
            case DICT -> {
                var it = command.getDict();
                yield write(it.getOperationCase(), it.getObject(), VARIABLE, context -> dict.apply(context, it))
                        .givingBackIf(it.getRemove().hasIfBound());
            }
            case SET -> {
                var it = command.getSet();
                ResultSize size = it.hasPop() ? VARIABLE : SMALL;
                yield write(it.getOperationCase(), it.getObject(), size, context -> set.apply(context, it));
            }
            case LIST -> {
                var it = command.getList();
                yield write(it.getOperationCase(), it.getObject(), VARIABLE, context -> list.apply(context, it));
            }
            case NAMESPACE -> {
                var it = command.getNamespace();
                yield write(it.getOperationCase(), it.getObject(), SMALL, context -> namespace.apply(context, it));
            }
            case ARRAY -> {
                var it = command.getArray();
                yield write(it.getOperationCase(), it.getObject(), VARIABLE, context -> array.apply(context, it));
            }
        };
    }

    /** Describes a query. Its machine answers only queries for one kind; {@link QueryHandler} answers the others. */
    public Call<ReadContext, Answer.Builder> describe(Query query) {
        return switch (query.getQuestionCase()) {
            case INSPECT, NAMES, QUESTION_NOT_SET -> generalQuery(VARIABLE);
            case OPEN_CURSOR, CLOSE_CURSOR -> generalQuery(SMALL);
            case EVENT -> {
                var it = query.getEvent();
                yield read(it.getQuestionCase(), it.getObject(), SMALL, context -> event.answer(context, it));
            }
            case LATCH -> {
                var it = query.getLatch();
                yield read(it.getQuestionCase(), it.getObject(), SMALL, context -> latch.answer(context, it));
            }
            case ELECTION -> {
                var it = query.getElection();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> election.answer(context, it));
            }
            case QUEUE -> {
                var it = query.getQueue();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> queue.answer(context, it));
            }
            case VALUE -> {
                var it = query.getValue();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> value.answer(context, it));
            }
            case DICT -> {
                var it = query.getDict();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> dict.answer(context, it));
            }
            case SET -> {
                var it = query.getSet();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> set.answer(context, it));
            }
            case LIST -> {
                var it = query.getList();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> list.answer(context, it));
            }
            case NAMESPACE -> {
                var it = query.getNamespace();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> namespace.answer(context, it));
            }
            case ARRAY -> {
                var it = query.getArray();
                yield read(it.getQuestionCase(), it.getObject(), VARIABLE, context -> array.answer(context, it));
            }
        };
    }

    /** Returns whether a command may be a step of a transaction. */
    static boolean isStep(Command command) {
        return switch (command.getOperationCase()) {
            case DICT, SET, VALUE, NAMESPACE, ARRAY, LIST, SEMAPHORE, EVENT, LATCH, RATE_LIMITER -> true;
            // After a get, the end of the session would take back half a transaction. A redrive may stop at any item.
            case QUEUE -> !command.getQueue().hasGet() && !command.getQueue().hasRedrive();
            case LOCK -> !command.getLock().hasForceRelease(); // the audit log records these one by one
            case CONDITION, BARRIER, ELECTION -> false;
            case OPEN,
                    CREATE,
                    DELETE,
                    EXPIRE,
                    DROP,
                    RETAIN,
                    CANCEL,
                    TRANSACTION,
                    SUBSCRIBE,
                    REFUSED,
                    OPERATION_NOT_SET -> false;
        };
    }

    /** Returns how a condition reads the answer to a query; null if the query may be neither a condition nor a step. */
    static Conditions.@Nullable Reading reading(Query query) {
        return switch (query.getQuestionCase()) {
            case INSPECT, NAMES, OPEN_CURSOR, CLOSE_CURSOR, QUESTION_NOT_SET, ELECTION -> null;
            case EVENT ->
                (answer, ofRevision) -> Conditions.of(answer.getEvent().getSet());
            case LATCH ->
                (answer, ofRevision) -> Conditions.of(answer.getLatch().getCount());
            case QUEUE ->
                query.getQueue().hasSize()
                        ? (answer, ofRevision) ->
                                Conditions.of(answer.getQueue().getSize())
                        : null;
            case VALUE -> (answer, ofRevision) -> answer.getValue().getValue();
            case DICT -> DictQueryHandler.reading(query.getDict());
            case SET -> SetMachine.reading(query.getSet());
            case LIST -> ListQueryHandler.reading(query.getList());
            case NAMESPACE -> NamespaceQueryHandler.reading(query.getNamespace());
            case ARRAY -> ArrayQueryHandler.reading(query.getArray());
        };
    }

    /** Returns whether a condition may compare the revision of what a query reads. */
    static boolean hasRevision(Query query) {
        return query.getDict().hasGet()
                || query.getSet().hasSize()
                || query.getList().hasSize();
    }

    /** Describes a command that may create an object. It uses the object that the new one changes, if there is one. */
    private static Call<ApplyContext, CommandOutcome> creation(
            Parameters parameters, Function<ApplyContext, CommandOutcome> machine) {
        return Call.of(0, KindContents.partnerId(parameters), Right.RIGHT_WRITE, SMALL, machine);
    }

    private static Call<ApplyContext, CommandOutcome> general(Function<ApplyContext, CommandOutcome> machine) {
        return new Call<>(0, List.of(), SMALL, false, machine);
    }

    private static Call<ApplyContext, CommandOutcome> write(
            EnumLite operation, long object, ResultSize size, Function<ApplyContext, CommandOutcome> machine) {
        return command(operation, object, Right.RIGHT_WRITE, size, machine);
    }

    private static Call<ApplyContext, CommandOutcome> command(
            EnumLite operation,
            long object,
            Right right,
            ResultSize size,
            Function<ApplyContext, CommandOutcome> machine) {
        return Call.of(operation.getNumber(), object, right, size, machine);
    }

    private static Call<ReadContext, Answer.Builder> generalQuery(ResultSize size) {
        return new Call<>(0, List.of(), size, false, context -> QueryRefusals.unsupported());
    }

    private static Call<ReadContext, Answer.Builder> read(
            EnumLite question, long object, ResultSize size, Function<ReadContext, Answer.Builder> machine) {
        return Call.of(question.getNumber(), object, Right.RIGHT_READ, size, machine);
    }
}
