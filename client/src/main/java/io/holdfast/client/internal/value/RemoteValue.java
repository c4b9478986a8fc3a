// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.value;

import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.ScalarCodecs;
import io.holdfast.client.internal.codec.ValueCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ExactMatch;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.internal.watch.RemoteChanges;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.value.ValueInfo;
import io.holdfast.client.value.ValueSteps;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueAddAndGet;
import io.holdfast.protocol.v1.ValueCommand;
import io.holdfast.protocol.v1.ValueCompareAndSet;
import io.holdfast.protocol.v1.ValueGet;
import io.holdfast.protocol.v1.ValueGetAndAdd;
import io.holdfast.protocol.v1.ValueGetAndSet;
import io.holdfast.protocol.v1.ValueParameters;
import io.holdfast.protocol.v1.ValueQuery;
import io.holdfast.protocol.v1.ValueSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A typed value of the cluster. */
public final class RemoteValue<T> extends RemoteObject<ValueInfo> implements SharedValue<T> {
    private final Typecode<T> typecode;
    private final DynamicCodec standard;
    private final ContentCodec<T> codec;

    RemoteValue(ObjectRef object, Typecode<T> typecode, DynamicCodec standard, CommandExecutor executor) {
        super(object, executor, ValueKind.KIND);
        this.typecode = typecode;
        this.standard = standard;
        this.codec = codec(typecode, standard);
    }

    @SuppressWarnings("unchecked") // T is Object for that type code
    private static <T> ContentCodec<T> codec(Typecode<T> typecode, DynamicCodec standard) {
        return ContentCodec.exactly(
                typecode.equals(Typecode.ANY)
                        ? (ValueCodec<T>) standard.objects()
                        : ScalarCodecs.require(typecode.javaType()));
    }

    /** Opens or creates a value. */
    public static <T> SharedValue<T> open(ObjectOpener opener, Typecode<T> typecode, DynamicCodec standard, T initial) {
        Value encoded = codec(typecode, standard).encode(initial);
        ValueParameters.Builder value = ValueParameters.newBuilder()
                .setTypecode(String.valueOf(typecode.letter()))
                .setInitial(opener.executor().limits().checkedValue(encoded));
        ObjectRef object = opener.open(Parameters.newBuilder().setValue(value));
        return new RemoteValue<>(object, typecode, standard, opener.executor());
    }

    @Override
    public Typecode<T> typecode() {
        return typecode;
    }

    @Override
    public T get() {
        return decode(executor.query(getQuery()));
    }

    @Override
    public CompletableFuture<T> getAsync() {
        return executor.queryAsync(new TypedQuery<>(
                getQuery().query(), answer -> decode(answer.getValue().getValue())));
    }

    @Override
    public StaleAnswer<T> getStale() {
        return executor.queryStale(new TypedQuery<>(
                getQuery().query(), answer -> decode(answer.getValue().getValue())));
    }

    @Override
    public RemoteChanges<Void, T> changes() {
        return RemoteChanges.of(executor, object, ContentCodec.none(), codec);
    }

    @Override
    public Baseline<T> baseline() {
        return changes()
                .baseline(() -> new TypedQuery<>(
                        getQuery().query(), answer -> decode(answer.getValue().getValue())));
    }

    @Override
    public CompletableFuture<Baseline<T>> baselineAsync() {
        return executor.callbacks().supplyAsync(this::baseline);
    }

    @Override
    public void set(T value) {
        executor.execute(setCommand(value));
    }

    @Override
    public CompletableFuture<@Nullable Void> setAsync(T value) {
        return executor.executeAsync(setCommand(value));
    }

    @Override
    public boolean compareAndSet(T expected, T update) {
        return executor.execute(compareAndSetCommand(encode(expected), encode(update)));
    }

    @Override
    public CompletableFuture<Boolean> compareAndSetAsync(T expected, T update) {
        return executor.executeAsync(compareAndSetCommand(encode(expected), encode(update)));
    }

    @Override
    public T getAndAdd(T delta) {
        return executor.execute(getAndAddCommand(delta));
    }

    @Override
    public CompletableFuture<T> getAndAddAsync(T delta) {
        return executor.executeAsync(getAndAddCommand(delta));
    }

    @Override
    public T addAndGet(T delta) {
        return executor.execute(addAndGetCommand(delta));
    }

    @Override
    public CompletableFuture<T> addAndGetAsync(T delta) {
        return executor.executeAsync(addAndGetCommand(delta));
    }

    @Override
    public T getAndSet(T value) {
        return executor.execute(getAndSetCommand(value));
    }

    @Override
    public CompletableFuture<T> getAndSetAsync(T value) {
        return executor.executeAsync(getAndSetCommand(value));
    }

    @Override
    public T update(UnaryOperator<T> function) {
        while (true) {
            Value before = executor.query(getQuery());
            T result = function.apply(decode(before));
            Value after = encode(result);
            if (ExactMatch.write(
                    ExactMatch.isNeededFor(before),
                    exact -> executor.execute(compareAndSetCommand(before, after, exact)))) {
                return result;
            }
        }
    }

    @Override
    public CompletableFuture<T> updateAsync(UnaryOperator<T> function) {
        return executor.callbacks().supplyAsync(() -> update(function));
    }

    @Override
    public SharedValue<T> guardedBy(LockHandle held) {
        return new RemoteValue<>(object, typecode, standard, executor.guardedBy(held));
    }

    @Override
    public SharedValue<T> guardedBy(Guard guard) {
        return new RemoteValue<>(object, typecode, standard, executor.guarded(guard));
    }

    /** Checks the size here, because a value that is much too large would not fit into a frame. */
    Value encode(T value) {
        return executor.limits().checkedValue(codec.encode(value));
    }

    T decode(Value value) {
        return codec.decode(value);
    }

    TypedQuery<Value> getQuery() {
        return new TypedQuery<>(
                Query.newBuilder()
                        .setValue(ValueQuery.newBuilder().setObject(id()).setGet(ValueGet.getDefaultInstance())),
                answer -> answer.getValue().getValue());
    }

    TypedCommand<@Nullable Void> setCommand(T value) {
        return new TypedCommand<>(
                command(ValueCommand.newBuilder().setSet(ValueSet.newBuilder().setValue(encode(value)))),
                reply -> null);
    }

    TypedCommand<Boolean> compareAndSetCommand(Value expected, Value update) {
        return compareAndSetCommand(expected, update, false);
    }

    private TypedCommand<Boolean> compareAndSetCommand(Value expected, Value update, boolean exact) {
        return new TypedCommand<>(
                command(ValueCommand.newBuilder()
                        .setCompareAndSet(ValueCompareAndSet.newBuilder()
                                .setExpected(expected)
                                .setExact(exact)
                                .setUpdate(update))),
                reply -> reply.getDecided());
    }

    TypedCommand<T> getAndAddCommand(T delta) {
        return answering(ValueCommand.newBuilder()
                .setGetAndAdd(ValueGetAndAdd.newBuilder().setDelta(encode(delta))));
    }

    TypedCommand<T> addAndGetCommand(T delta) {
        return answering(ValueCommand.newBuilder()
                .setAddAndGet(ValueAddAndGet.newBuilder().setDelta(encode(delta))));
    }

    TypedCommand<T> getAndSetCommand(T value) {
        return answering(ValueCommand.newBuilder()
                .setGetAndSet(ValueGetAndSet.newBuilder().setValue(encode(value))));
    }

    private TypedCommand<T> answering(ValueCommand.Builder value) {
        return new TypedCommand<>(
                command(value), reply -> ContentCodec.taken(reply.getValue().getValue(), this::decode));
    }

    private Command.Builder command(ValueCommand.Builder value) {
        return Command.newBuilder().setValue(value.setObject(id()));
    }

    @Override
    public String toString() {
        return "SharedValue[" + object + ", " + typecode.letter() + "]";
    }

    @Override
    public ValueSteps<T> step() {
        return new RemoteValueSteps<>(this, executor);
    }
}
