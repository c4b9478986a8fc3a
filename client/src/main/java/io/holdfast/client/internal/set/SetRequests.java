// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.set;

import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.watch.Subscriptions;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.SetAnswer;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetContains;
import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.SetPage;
import io.holdfast.protocol.v1.SetPop;
import io.holdfast.protocol.v1.SetQuery;
import io.holdfast.protocol.v1.SetReply;
import io.holdfast.protocol.v1.SetSize;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encodes the elements of a set, and creates its commands and queries. */
record SetRequests<E extends @Nullable Object>(ObjectRef object, ContentCodec<E> codec, CommandExecutor executor) {
    static final int PAGE = 1_000;

    Value encode(E element) {
        return executor.limits().checkedKey(codec.encodeToMatch(element));
    }

    /** Encodes an object of any type. Returns null if it cannot be an element. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the codec accepts null, and detects an object that is not an E
    @Nullable
    Value lookup(@Nullable Object element) {
        try {
            return encode((E) element);
        } catch (ClassCastException | IllegalArgumentException e) {
            return null;
        }
    }

    TypedCommand<Boolean> add(List<Value> elements) {
        return change(SetUpdate.newBuilder().addAllAdd(elements).build());
    }

    TypedCommand<Boolean> remove(List<Value> elements) {
        return change(SetUpdate.newBuilder().addAllRemove(elements).build());
    }

    TypedCommand<Boolean> update(Collection<? extends E> remove, Collection<? extends E> add) {
        SetUpdate.Builder builder = SetUpdate.newBuilder();
        remove.forEach(element -> builder.addRemove(encode(element)));
        add.forEach(element -> builder.addAdd(encode(element)));
        SetUpdate update = builder.build();
        int count = update.getRemoveCount() + update.getAddCount();
        if (count > Limits.UPDATE_ENTRIES) {
            throw new IllegalArgumentException("One update has at most " + Limits.UPDATE_ENTRIES
                    + " elements; these are " + count + ". Use several updates, or addAll and removeAll.");
        }
        executor.limits().checkBulk(count, update.getSerializedSize());
        return change(update);
    }

    private TypedCommand<Boolean> change(SetUpdate update) {
        return command(SetCommand.newBuilder().setUpdate(update), reply -> reply.getAdded() + reply.getRemoved() > 0);
    }

    TypedCommand<@Nullable Void> clear() {
        return command(SetCommand.newBuilder().setUpdate(SetUpdate.newBuilder().setClear(true)), reply -> null);
    }

    TypedCommand<E> pop() {
        return command(SetCommand.newBuilder().setPop(SetPop.getDefaultInstance()), reply -> {
            if (!reply.hasPopped()) {
                throw new NoSuchElementException("The set " + object + " is empty");
            }
            return codec.decodeTaken(reply.getPopped());
        });
    }

    TypedQuery<Boolean> contains(Value element) {
        return query(
                SetQuery.newBuilder().setContains(SetContains.newBuilder().setElement(element)),
                SetAnswer::getContains);
    }

    TypedQuery<Long> size() {
        return query(SetQuery.newBuilder().setSize(SetSize.getDefaultInstance()), SetAnswer::getSize);
    }

    TypedQuery<SetElements> page(long after, int limit) {
        SetPage.Builder page = SetPage.newBuilder().setAfter(after).setLimit(limit);
        return query(SetQuery.newBuilder().setPage(page), SetAnswer::getElements);
    }

    /** Reads all elements at one instant. The reader also gets the revision of that instant. */
    <R> PagedRead<Baseline<SetElements>, R> all(BiFunction<List<Value>, Long, R> reader) {
        return new PagedRead<>(
                Subscriptions.withRevision(page(0, PAGE)),
                first -> first.state().getNext() == 0,
                first -> reader.apply(first.state().getElementsList(), first.revision()),
                cursor -> {
                    List<Value> all = new ArrayList<>();
                    long after = 0;
                    do {
                        SetElements page = cursor.query(page(after, PAGE));
                        all.addAll(page.getElementsList());
                        after = page.getNext();
                    } while (after != 0);
                    return reader.apply(all, cursor.revision());
                });
    }

    private <T extends @Nullable Object> TypedCommand<T> command(
            SetCommand.Builder command, Function<SetReply, T> reader) {
        return new TypedCommand<>(
                Command.newBuilder().setSet(command.setObject(object.id())), reply -> reader.apply(reply.getSet()));
    }

    private <T> TypedQuery<T> query(SetQuery.Builder query, Function<SetAnswer, T> reader) {
        return new TypedQuery<>(
                Query.newBuilder().setSet(query.setObject(object.id())), answer -> reader.apply(answer.getSet()));
    }
}
