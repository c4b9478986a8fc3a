// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.list;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.list.ListInfo;
import io.holdfast.client.list.ListSteps;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.list.StaleList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.protocol.v1.ListParameters;
import io.holdfast.protocol.v1.ListReply;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A list of the cluster. */
public final class RemoteList<E extends @Nullable Object> extends ListCollection<E> {
    private final ObjectRef object;

    RemoteList(ObjectRef object, Codec<E> elements, CommandExecutor executor) {
        this(object, ElementCodec.of(elements, executor));
    }

    private RemoteList(ObjectRef object, ElementCodec<E> codec) {
        super(new ListRequests(object), codec);
        this.object = object;
    }

    /** Opens or creates a list. */
    public static <E extends @Nullable Object> SharedList<E> open(ObjectOpener opener, Codec<E> elements) {
        Parameters.Builder parameters = Parameters.newBuilder().setList(ListParameters.getDefaultInstance());
        return new RemoteList<>(opener.open(parameters), elements, opener.executor());
    }

    @Override
    public long id() {
        return object.id();
    }

    @Override
    public String clusterId() {
        return executor.client().clusterId();
    }

    @Override
    public String name() {
        return object.name();
    }

    @Override
    public ListInfo inspect() {
        return executor.query(Inspections.of(id(), ListKind.KIND));
    }

    @Override
    public SharedList<E> guardedBy(LockHandle held) {
        return new RemoteList<>(object, new ElementCodec<>(codec.elements(), executor.guardedBy(held)));
    }

    @Override
    public SharedList<E> guardedBy(Guard guard) {
        return new RemoteList<>(object, new ElementCodec<>(codec.elements(), executor.guarded(guard)));
    }

    @Override
    public StaleList<E> stale() {
        return new RemoteStaleList<>(this);
    }

    // ---- single elements -----------------------------------------------------------------------------

    @Override
    public E get(int index) {
        return at(checked(index));
    }

    @Override
    public E at(int index) {
        return executor.query(requests.get(index, codec::decode));
    }

    @Override
    public CompletableFuture<E> atAsync(int index) {
        return executor.queryAsync(requests.get(index, codec::decode));
    }

    @Override
    public E set(int index, E element) {
        return executor.execute(requests.set(checked(index), codec.encode(element), null, codec::previous));
    }

    @Override
    public CompletableFuture<E> setAsync(int index, E element) {
        return executor.executeAsync(requests.set(index, codec.encode(element), null, codec::previous));
    }

    @Override
    public boolean compareAndSet(int index, E expected, E update) {
        return executor.execute(
                requests.set(index, codec.encode(update), codec.expected(expected), ListReply::getDone));
    }

    @Override
    public CompletableFuture<Boolean> compareAndSetAsync(int index, E expected, E update) {
        return executor.executeAsync(
                requests.set(index, codec.encode(update), codec.expected(expected), ListReply::getDone));
    }

    @Override
    public boolean add(E element) {
        return executor.execute(requests.extend(List.of(codec.encode(element))));
    }

    @Override
    public CompletableFuture<Boolean> addAsync(E element) {
        return executor.executeAsync(requests.extend(List.of(codec.encode(element))));
    }

    @Override
    public void add(int index, E element) {
        executor.execute(requests.insert(checked(index), List.of(codec.encode(element))));
    }

    @Override
    public CompletableFuture<@Nullable Void> addAsync(int index, E element) {
        return executor.executeAsync(requests.insert(index, codec.encode(element)));
    }

    @Override
    public E remove(int index) {
        return executor.execute(requests.pop(checked(index), null, codec::previous));
    }

    @Override
    public E removeAt(int index) {
        return executor.execute(requests.pop(index, null, codec::previous));
    }

    @Override
    public CompletableFuture<E> removeAtAsync(int index) {
        return executor.executeAsync(requests.pop(index, null, codec::previous));
    }

    @Override
    public boolean compareAndRemove(int index, E expected) {
        return executor.execute(requests.pop(index, codec.expected(expected), ListReply::getDone));
    }

    @Override
    public CompletableFuture<Boolean> compareAndRemoveAsync(int index, E expected) {
        return executor.executeAsync(requests.pop(index, codec.expected(expected), ListReply::getDone));
    }

    @Override
    public E removeFirst() {
        return pop(0);
    }

    @Override
    public CompletableFuture<E> removeFirstAsync() {
        return popAsync(0);
    }

    @Override
    public E removeLast() {
        return pop(-1);
    }

    @Override
    public CompletableFuture<E> removeLastAsync() {
        return popAsync(-1);
    }

    private E pop(int end) {
        try {
            return executor.execute(requests.pop(end, null, codec::previous));
        } catch (IndexOutOfBoundsException e) {
            throw empty(e);
        }
    }

    private CompletableFuture<E> popAsync(int end) {
        return executor.executeAsync(requests.pop(end, null, codec::previous))
                .exceptionallyCompose(error -> CompletableFuture.failedFuture(
                        error instanceof IndexOutOfBoundsException ? empty(error) : error));
    }

    private static NoSuchElementException empty(Throwable cause) {
        return (NoSuchElementException) new NoSuchElementException("The list is empty").initCause(cause);
    }

    @Override
    public boolean addAll(int index, Collection<? extends E> all) {
        List<Value> encoded = codec.encode(all);
        if (encoded.isEmpty()) {
            Objects.checkIndex(index, size() + 1);
            return false;
        }
        long at = checked(index);
        for (List<Value> part : codec.parts(encoded)) {
            executor.execute(requests.insert(at, part));
            at += part.size();
        }
        return true;
    }

    @Override
    public CompletableFuture<Boolean> addAllAsync(int index, Collection<? extends E> all) {
        return executor.executeAsync(requests.insert(index, codec.encodeForOne(all)));
    }

    private static int checked(int index) {
        if (index < 0) {
            throw new IndexOutOfBoundsException(
                    "Index " + index + " is negative: at(" + index + ") counts from the end");
        }
        return index;
    }

    // ---- slices --------------------------------------------------------------------------------------

    @Override
    public List<E> slice(int from, int to, int step) {
        return executor.reads().read(elements(ListRequests.slice(from, to, step)));
    }

    @Override
    public CompletableFuture<List<E>> sliceAsync(int from, int to, int step) {
        return executor.reads().readAsync(elements(ListRequests.slice(from, to, step)));
    }

    @Override
    public void setSlice(int from, int to, int step, Collection<? extends E> elements) {
        executor.execute(requests.setSlice(ListRequests.slice(from, to, step), codec.encodeForOne(elements)));
    }

    @Override
    public CompletableFuture<@Nullable Void> setSliceAsync(
            int from, int to, int step, Collection<? extends E> elements) {
        return executor.executeAsync(
                requests.setSlice(ListRequests.slice(from, to, step), codec.encodeForOne(elements)));
    }

    @Override
    public boolean removeSlice(int from, int to, int step) {
        return executor.execute(requests.deleteSlice(ListRequests.slice(from, to, step)));
    }

    @Override
    public CompletableFuture<Boolean> removeSliceAsync(int from, int to, int step) {
        return executor.executeAsync(requests.deleteSlice(ListRequests.slice(from, to, step)));
    }

    @Override
    protected void removeRange(int from, int to) {
        removeSlice(from, to, 1);
    }

    @Override
    public ListSteps<E> step() {
        return new RemoteListSteps<>(requests, codec);
    }
}
