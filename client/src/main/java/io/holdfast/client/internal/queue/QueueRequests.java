// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueAck;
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
import io.holdfast.protocol.v1.QueueRemove;
import io.holdfast.protocol.v1.QueueRemoveItem;
import io.holdfast.protocol.v1.QueueRemoved;
import io.holdfast.protocol.v1.QueueShutdown;
import io.holdfast.protocol.v1.QueueSize;
import io.holdfast.protocol.v1.QueueTaskDone;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the commands and queries of a queue. */
record QueueRequests(ObjectRef object, CommandExecutor executor) {

    QueueRequests with(CommandExecutor other) {
        return new QueueRequests(object, other);
    }

    /** Puts all values if there is room in time. The result is false after a timeout. */
    WaitCommand<Boolean> offer(List<Value> values, long timeoutNanos) {
        QueuePut.Builder put = QueuePut.newBuilder()
                .addAllValues(values)
                .setOwnerTag(Thread.currentThread().getId());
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

    /**
     * Takes or delivers items. The reader gets the items and their session. The result is {@code none} after a timeout.
     */
    <T extends @Nullable Object> WaitCommand<T> get(
            int max, boolean deliver, long timeoutNanos, T none, BiFunction<List<QueueItem>, Session, T> reader) {
        QueueGet.Builder get = QueueGet.newBuilder()
                .setMax(max)
                .setDeliver(deliver)
                .setOwnerTag(Thread.currentThread().getId());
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
        QueueJoin.Builder join =
                QueueJoin.newBuilder().setOwnerTag(Thread.currentThread().getId());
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
        return operation(
                QueueCommand.newBuilder().setNack(QueueNack.newBuilder().addAllIds(ids)));
    }

    TypedCommand<@Nullable Void> taskDone(long count) {
        return operation(
                QueueCommand.newBuilder().setTaskDone(QueueTaskDone.newBuilder().setCount(count)));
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
        return new TypedQuery<>(
                query(QueueQuery.newBuilder().setSize(QueueSize.getDefaultInstance())),
                answer -> answer.getQueue().getSize());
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
