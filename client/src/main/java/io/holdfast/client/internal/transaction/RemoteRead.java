// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.internal.command.ClientContext;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ExactMatch;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Read;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.Comparison.Operator;
import io.holdfast.protocol.v1.ListSize;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.protocol.v1.Value;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A step that reads one value. A kind makes it from the query of the single call. */
public final class RemoteRead<T extends @Nullable Object> extends RemoteStep<T> implements Read<T> {
    private final Query query;
    private final Function<Answer, @Nullable Value> observed;
    private final Function<@Nullable Value, T> decoder;
    private final Function<T, @Nullable Value> encoder;
    private final boolean ofRevision;

    /** A comparison, and the read whose client it belongs to. */
    record Test(RemoteRead<?> read, Comparison comparison) implements Precondition {
        boolean needsExactMatch() {
            return ExactMatch.isNeededFor(comparison.getOperand());
        }

        Test exact() {
            return new Test(read, comparison.toBuilder().setExact(true).build());
        }
    }

    private RemoteRead(
            ClientContext client,
            Query query,
            Function<Answer, @Nullable Value> observed,
            Function<@Nullable Value, T> decoder,
            Function<T, @Nullable Value> encoder,
            boolean ofRevision) {
        super(
                client,
                () -> new StepRun<T>(
                        TransactionStep.newBuilder().setQuery(query).build(),
                        null,
                        (result, session) -> decoder.apply(observed.apply(result.getAnswer())),
                        null,
                        null),
                null);
        this.query = query;
        this.observed = observed;
        this.decoder = decoder;
        this.encoder = encoder;
        this.ofRevision = ofRevision;
    }

    /** Returns the read of a stored value that may be absent, which the functions see as null. */
    public static <T extends @Nullable Object> Read<T> ofEntry(
            CommandExecutor executor,
            TypedQuery<@Nullable Value> query,
            Function<@Nullable Value, T> decoder,
            Function<T, @Nullable Value> encoder) {
        return new RemoteRead<T>(executor.client(), query.query().build(), query.reader(), decoder, encoder, false);
    }

    /** Returns the read of a stored value that is never absent. */
    public static <T extends @Nullable Object> Read<T> ofValue(
            CommandExecutor executor, TypedQuery<Value> query, Function<Value, T> decoder, Function<T, Value> encoder) {
        return new RemoteRead<T>(
                executor.client(),
                query.query().build(),
                answer -> query.reader().apply(answer),
                value -> decoder.apply(Objects.requireNonNull(value)),
                value -> encoder.apply(value),
                false);
    }

    /** Returns the read of a size or a count. */
    public static Read<Long> ofCount(CommandExecutor executor, TypedQuery<Long> query) {
        return ofValue(
                executor,
                new TypedQuery<>(query.query(), query.reader().andThen(RemoteRead::integer)),
                Value::getInteger,
                RemoteRead::integer);
    }

    /** Returns the read of a boolean. */
    public static Read<Boolean> ofFlag(CommandExecutor executor, TypedQuery<Boolean> query) {
        Function<Boolean, Value> encoder =
                flag -> Value.newBuilder().setBoolean(flag).build();
        return ofValue(
                executor, new TypedQuery<>(query.query(), query.reader().andThen(encoder)), Value::getBoolean, encoder);
    }

    /** Returns the read of the revision in the answer to a query. It is null if the entry is absent. */
    public static <T extends @Nullable Long> Read<T> ofRevision(
            CommandExecutor executor, Query.Builder query, Function<Answer, @Nullable Long> revision) {
        Function<@Nullable Long, @Nullable Value> encoder = number -> number == null ? null : integer(number);
        @SuppressWarnings({"unchecked", "NullAway"}) // T is nullable if the revision can be absent
        Function<@Nullable Value, T> decoder = value -> (T) (value == null ? null : Long.valueOf(value.getInteger()));
        return new RemoteRead<T>(
                executor.client(),
                query.build(),
                answer -> encoder.apply(revision.apply(answer)),
                decoder,
                encoder::apply,
                true);
    }

    private static Value integer(long number) {
        return Value.newBuilder().setInteger(number).build();
    }

    Query query() {
        return query;
    }

    T decode(Answer answer) {
        return decoder.apply(observed.apply(answer));
    }

    /** Returns the condition that the answer is still the same. A revision is shorter than the value of an entry. */
    Test isUnchanged(Answer answer) {
        long revision = answer.getDict().getFound().getRevision();
        return revision != 0
                ? test(Operator.EQUAL, integer(revision), true)
                : test(Operator.EQUAL, observed.apply(answer), ofRevision);
    }

    /** Returns the condition that a list still lacks the element that this step reads. */
    Test isStillOutOfBounds() {
        long index = query.getList().getGet().getIndex();
        Comparison.Builder size = Comparison.newBuilder()
                .setOperator(Operator.AT_MOST)
                .setOperand(integer(index < 0 ? -index - 1 : index));
        size.getQueryBuilder().setList(query.getList().toBuilder().setSize(ListSize.getDefaultInstance()));
        return new Test(this, size.build());
    }

    @Override
    public Precondition isEqualTo(T value) {
        return test(Operator.EQUAL, encoder.apply(value), ofRevision);
    }

    @Override
    public Precondition isNotEqualTo(T value) {
        return test(Operator.NOT_EQUAL, encoder.apply(value), ofRevision);
    }

    @Override
    public Precondition isAbsent() {
        return test(Operator.EQUAL, null, ofRevision);
    }

    @Override
    public Precondition isPresent() {
        return test(Operator.NOT_EQUAL, null, ofRevision);
    }

    @Override
    public Precondition isLessThan(T number) {
        return test(Operator.LESS, encoder.apply(number), ofRevision);
    }

    @Override
    public Precondition isAtMost(T number) {
        return test(Operator.AT_MOST, encoder.apply(number), ofRevision);
    }

    @Override
    public Precondition isGreaterThan(T number) {
        return test(Operator.GREATER, encoder.apply(number), ofRevision);
    }

    @Override
    public Precondition isAtLeast(T number) {
        return test(Operator.AT_LEAST, encoder.apply(number), ofRevision);
    }

    private Test test(Operator operator, @Nullable Value operand, boolean comparesRevision) {
        Comparison.Builder comparison =
                Comparison.newBuilder().setQuery(query).setOperator(operator).setOfRevision(comparesRevision);
        return new Test(this, (operand == null ? comparison : comparison.setOperand(operand)).build());
    }
}
