// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueAck;
import io.holdfast.protocol.v1.QueueAnswer;
import io.holdfast.protocol.v1.QueueCancelDelayed;
import io.holdfast.protocol.v1.QueueClear;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueFind;
import io.holdfast.protocol.v1.QueueFound;
import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueueItems;
import io.holdfast.protocol.v1.QueueJoin;
import io.holdfast.protocol.v1.QueueNack;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.QueueQuery;
import io.holdfast.protocol.v1.QueueRedrive;
import io.holdfast.protocol.v1.QueueRedriven;
import io.holdfast.protocol.v1.QueueRemove;
import io.holdfast.protocol.v1.QueueRemoveItem;
import io.holdfast.protocol.v1.QueueRemoved;
import io.holdfast.protocol.v1.QueueShutdown;
import io.holdfast.protocol.v1.QueueSize;
import io.holdfast.protocol.v1.QueueTaskDone;
import io.holdfast.protocol.v1.Value;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the commands and queries of a queue.
 *
 * @param delayNanos the delay of items that are put; 0 for none
 */
record QueueRequests(ObjectRef object, CommandExecutor executor, long delayNanos) {

    QueueRequests(ObjectRef object, CommandExecutor executor) {
        this(object, executor, 0);
    }

    QueueRequests delayedBy(long nanos) {
        return new QueueRequests(object, executor, nanos);
    }

    /** Returns a delay in nanoseconds. */
    static long nanos(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("The delay is negative: " + delay);
        }
        return Timeouts.nanos(delay);
    }

    QueueRequests with(CommandExecutor other) {
        return new QueueRequests(object, other, delayNanos);
    }

    /** Puts all values if there is room in time. The result is false after a timeout. */
    WaitCommand<Boolean> offer(List<Value> values, long timeoutNanos) {
        QueuePut.Builder put = QueuePut.newBuilder()
                .addAllValues(values)
                .setDelayNanos(delayNanos)
                .setOwnerTag(Owner.currentTag());
        return WaitCommand.of(
                WaitPolicy.ITEM,
                timeoutNanos,
                put::setTimeoutNanos,
                () -> command(QueueCommand.newBuilder().setPut(put)));
    }

    /** Puts all values. The wait has no time limit. */
    WaitCommand<@Nullable Void> put(List<Value> values) {
        return offer(values, WaitCommand.UNBOUNDED).withoutResult();
    }

    /** Puts a delayed value, and returns its ticket. */
    WaitCommand<Long> putDelayed(List<Value> value, Duration delay) {
        return withTicket(delay)
                .offer(value, WaitCommand.UNBOUNDED)
                .reading(0L, (reply, session) -> reply.getQueue().getTicket());
    }

    /** Puts a delayed value as a step, which does not wait for room, and returns its ticket. */
    TypedCommand<Long> putDelayedAtOnce(List<Value> value, Duration delay) {
        return new TypedCommand<>(
                withTicket(delay).offer(value, 0).command(),
                reply -> reply.getQueue().getTicket());
    }

    /** Even a delay of zero needs a ticket, so it becomes 1 ns. */
    private QueueRequests withTicket(Duration delay) {
        return delayedBy(Math.max(1, nanos(delay)));
    }

    TypedCommand<Boolean> cancelDelayed(long ticket) {
        return new TypedCommand<>(
                command(QueueCommand.newBuilder()
                        .setCancelDelayed(QueueCancelDelayed.newBuilder().setTicket(ticket))),
                reply -> reply.getDecided());
    }

    /**
     * Takes or delivers items. The reader gets the items and their session. The result is {@code none} after a timeout.
     */
    <T extends @Nullable Object> WaitCommand<T> get(
            int max, boolean deliver, long timeoutNanos, T none, BiFunction<List<QueueItem>, Session, T> reader) {
        QueueGet.Builder get =
                QueueGet.newBuilder().setMax(max).setDeliver(deliver).setOwnerTag(Owner.currentTag());
        return WaitCommand.of(
                        WaitPolicy.ITEM,
                        timeoutNanos,
                        get::setTimeoutNanos,
                        () -> command(QueueCommand.newBuilder().setGet(get)))
                .reading(
                        none,
                        (reply, session) ->
                                reader.apply(reply.getQueue().getItems().getItemsList(), session));
    }

    /** Waits until all items are processed. The result is false after a timeout. */
    WaitCommand<Boolean> join(long timeoutNanos) {
        QueueJoin.Builder join = QueueJoin.newBuilder().setOwnerTag(Owner.currentTag());
        return WaitCommand.of(
                WaitPolicy.SIGNAL,
                timeoutNanos,
                join::setTimeoutNanos,
                () -> command(QueueCommand.newBuilder().setJoin(join)));
    }

    TypedCommand<@Nullable Void> acknowledge(List<Long> ids) {
        return operation(QueueCommand.newBuilder().setAck(QueueAck.newBuilder().addAllIds(ids)));
    }

    TypedCommand<@Nullable Void> reject(List<Long> ids) {
        return reject(ids, 0);
    }

    TypedCommand<@Nullable Void> reject(List<Long> ids, long nanos) {
        return operation(QueueCommand.newBuilder()
                .setNack(QueueNack.newBuilder().addAllIds(ids).setDelayNanos(nanos)));
    }

    TypedCommand<@Nullable Void> taskDone(long count) {
        return operation(
                QueueCommand.newBuilder().setTaskDone(QueueTaskDone.newBuilder().setCount(count)));
    }

    /** Sends commands until the dead letters have moved, and returns their number. */
    long redrive(long deadLetter, long max) {
        QueueRedriven last = QueueRedriven.newBuilder()
                .setNext(QueueRedrive.newBuilder().setDeadLetter(deadLetter).setMax(max))
                .build();
        long moved = 0;
        while (last.hasNext()) {
            last = executor()
                    .execute(new TypedCommand<>(
                            command(QueueCommand.newBuilder().setRedrive(last.getNext())),
                            reply -> reply.getQueue().getRedriven()));
            moved += last.getMoved();
        }
        return moved;
    }

    TypedCommand<@Nullable Void> clear() {
        return operation(QueueCommand.newBuilder().setClear(QueueClear.getDefaultInstance()));
    }

    TypedCommand<@Nullable Void> shutdown(boolean immediate) {
        return operation(
                QueueCommand.newBuilder().setShutdown(QueueShutdown.newBuilder().setImmediate(immediate)));
    }

    TypedCommand<QueueRemoved> remove(Value value, long after) {
        return new TypedCommand<>(
                command(QueueCommand.newBuilder()
                        .setRemove(QueueRemove.newBuilder().setValue(value).setAfter(after))),
                reply -> reply.getQueue().getRemoved());
    }

    TypedCommand<Boolean> removeItem(long id) {
        return new TypedCommand<>(
                command(QueueCommand.newBuilder()
                        .setRemoveItem(QueueRemoveItem.newBuilder().setId(id))),
                reply -> reply.getDecided());
    }

    TypedQuery<Long> size() {
        return count(QueueAnswer::getSize);
    }

    /** Reads the numbers of available and of delayed items. */
    TypedQuery<Long> count(Function<QueueAnswer, Long> reader) {
        return new TypedQuery<>(
                query(QueueQuery.newBuilder().setSize(QueueSize.getDefaultInstance())),
                answer -> reader.apply(answer.getQueue()));
    }

    <T extends @Nullable Object> TypedQuery<T> page(long after, int limit, Function<QueueItems, T> reader) {
        return new TypedQuery<>(
                query(QueueQuery.newBuilder()
                        .setPage(QueuePage.newBuilder().setAfter(after).setLimit(limit))),
                answer -> reader.apply(answer.getQueue().getItems()));
    }

    TypedQuery<QueueFound> find(Value value, long after) {
        return new TypedQuery<>(
                query(QueueQuery.newBuilder()
                        .setFind(QueueFind.newBuilder().setValue(value).setAfter(after))),
                answer -> answer.getQueue().getFound());
    }

    private TypedCommand<@Nullable Void> operation(QueueCommand.Builder command) {
        return new TypedCommand<>(command(command), reply -> null);
    }

    private Command.Builder command(QueueCommand.Builder queue) {
        return Command.newBuilder().setQueue(queue.setObject(object.id()));
    }

    private Query.Builder query(QueueQuery.Builder query) {
        return Query.newBuilder().setQueue(query.setObject(object.id()));
    }
}
