// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.list;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.object.ContentWalk;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.ListElements;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Implements the methods of a list that search, or change, many elements. */
abstract sealed class ListCollection<E extends @Nullable Object> extends AbstractList<E> implements SharedList<E>
        permits RemoteList {
    final CommandExecutor executor;
    final ListRequests requests;
    final ElementCodec<E> codec;
    private final ListReads reads;
    private final OptimisticUpdates<E> changes;

    ListCollection(ListRequests requests, ElementCodec<E> codec) {
        this.executor = codec.executor();
        this.requests = requests;
        this.codec = codec;
        this.reads = new ListReads(requests);
        this.changes = new OptimisticUpdates<>(executor, requests, reads, codec);
    }

    @Override
    public int size() {
        return (int) Math.min(Integer.MAX_VALUE, sizeAsLong());
    }

    @Override
    public long sizeAsLong() {
        return executor.query(requests.size());
    }

    @Override
    public CompletableFuture<Long> sizeAsLongAsync() {
        return executor.queryAsync(requests.size());
    }

    // ---- search --------------------------------------------------------------------------------------

    @Override
    public boolean contains(@Nullable Object element) {
        return indexOf(element) >= 0;
    }

    @Override
    public CompletableFuture<Boolean> containsAsync(E element) {
        return indexOfAsync(element).thenApply(index -> index >= 0);
    }

    @Override
    public int indexOf(@Nullable Object element) {
        Value wanted = codec.lookup(element);
        return wanted == null ? -1 : executor.reads().read(reads.index(wanted, false));
    }

    @Override
    public CompletableFuture<Integer> indexOfAsync(E element) {
        Value wanted = codec.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(-1)
                : executor.reads().readAsync(reads.index(wanted, false));
    }

    @Override
    public int indexOf(@Nullable Object element, int from, int to) {
        Value wanted = codec.lookup(element);
        return wanted == null ? -1 : executor.reads().read(reads.index(wanted, from, to));
    }

    @Override
    public CompletableFuture<Integer> indexOfAsync(E element, int from, int to) {
        Value wanted = codec.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(-1)
                : executor.reads().readAsync(reads.index(wanted, from, to));
    }

    @Override
    public int lastIndexOf(@Nullable Object element) {
        Value wanted = codec.lookup(element);
        return wanted == null ? -1 : executor.reads().read(reads.index(wanted, true));
    }

    @Override
    public CompletableFuture<Integer> lastIndexOfAsync(E element) {
        Value wanted = codec.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(-1)
                : executor.reads().readAsync(reads.index(wanted, true));
    }

    @Override
    public long count(@Nullable Object element) {
        Value wanted = codec.lookup(element);
        return wanted == null ? 0 : executor.reads().read(reads.count(wanted));
    }

    @Override
    public CompletableFuture<Long> countAsync(E element) {
        Value wanted = codec.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(0L)
                : executor.reads().readAsync(reads.count(wanted));
    }

    @Override
    public boolean remove(@Nullable Object element) {
        Value wanted = codec.lookup(element);
        return wanted != null && executor.execute(requests.remove(wanted));
    }

    @Override
    public CompletableFuture<Boolean> removeAsync(E element) {
        Value wanted = codec.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(false)
                : executor.executeAsync(requests.remove(wanted));
    }

    // ---- bulk changes --------------------------------------------------------------------------------

    @Override
    public boolean addAll(Collection<? extends E> all) {
        List<List<Value>> parts = codec.parts(codec.encode(all));
        parts.forEach(part -> executor.execute(requests.extend(part)));
        return !parts.isEmpty();
    }

    @Override
    public CompletableFuture<Boolean> addAllAsync(Collection<? extends E> all) {
        return executor.executeAsync(requests.extend(codec.encodeForOne(all)));
    }

    /** Returns whether the other object is an instance for the same list. */
    private boolean isSame(@Nullable Object other) {
        return other instanceof ListCollection<?> list
                && requests.object().id() == list.requests.object().id()
                && executor.client().sharesClusterWith(list.executor.client());
    }

    @Override
    public boolean containsAll(Collection<?> all) {
        return isSame(all) || super.containsAll(all);
    }

    @Override
    public boolean removeAll(Collection<?> all) {
        Objects.requireNonNull(all, "all");
        return isSame(all) ? changes.removeIf(element -> true) : changes.removeIf(all::contains);
    }

    @Override
    public CompletableFuture<Boolean> removeAllAsync(Collection<?> all) {
        return executor.callbacks().supplyAsync(() -> removeAll(all));
    }

    @Override
    public boolean retainAll(Collection<?> all) {
        Objects.requireNonNull(all, "all");
        return !isSame(all) && changes.removeIf(element -> !all.contains(element));
    }

    @Override
    public CompletableFuture<Boolean> retainAllAsync(Collection<?> all) {
        return executor.callbacks().supplyAsync(() -> retainAll(all));
    }

    @Override
    public boolean removeIf(Predicate<? super E> condition) {
        return changes.removeIf(Objects.requireNonNull(condition, "condition"));
    }

    @Override
    public CompletableFuture<Boolean> removeIfAsync(Predicate<? super E> condition) {
        return executor.callbacks().supplyAsync(() -> removeIf(condition));
    }

    @Override
    public void replaceAll(UnaryOperator<E> function) {
        changes.replaceAll(Objects.requireNonNull(function, "function"));
    }

    @Override
    public CompletableFuture<@Nullable Void> replaceAllAsync(UnaryOperator<E> function) {
        return executor.callbacks().runAsync(() -> replaceAll(function));
    }

    @Override
    public void sort(@Nullable Comparator<? super E> comparator) {
        changes.sort(comparator);
    }

    @Override
    public CompletableFuture<@Nullable Void> sortAsync(@Nullable Comparator<? super E> comparator) {
        return executor.callbacks().runAsync(() -> sort(comparator));
    }

    @Override
    public void reverse() {
        executor.execute(requests.reverse());
    }

    @Override
    public CompletableFuture<@Nullable Void> reverseAsync() {
        return executor.executeAsync(requests.reverse());
    }

    @Override
    public void repeat(int times) {
        executor.execute(requests.repeat(times));
    }

    @Override
    public CompletableFuture<@Nullable Void> repeatAsync(int times) {
        return executor.executeAsync(requests.repeat(times));
    }

    @Override
    public void clear() {
        executor.execute(requests.clear());
    }

    @Override
    public CompletableFuture<@Nullable Void> clearAsync() {
        return executor.executeAsync(requests.clear());
    }

    // ---- iteration and copies ------------------------------------------------------------------------

    @Override
    public Iterator<E> iterator() {
        return new PagingIterator<>(this, 0);
    }

    @Override
    public ListIterator<E> listIterator(int index) {
        if (index != 0) {
            Objects.checkIndex(index, size() + 1);
        }
        return new PagingIterator<>(this, index);
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED);
    }

    @Override
    public List<E> copy() {
        return executor.reads().read(elements(ListRequests.ALL));
    }

    @Override
    public CompletableFuture<List<E>> copyAsync() {
        return executor.reads().readAsync(elements(ListRequests.ALL));
    }

    final PagedRead<ListElements, List<E>> elements(Slice slice) {
        return reads.elements(slice, elements -> codec.copy(elements.values()));
    }

    @Override
    public Object[] toArray() {
        return copy().toArray();
    }

    @Override
    public <T extends @Nullable Object> T[] toArray(T[] array) {
        return copy().toArray(array);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (other == this || isSame(other)) {
            return true;
        }
        if (other instanceof ListCollection<?> shared) {
            return ContentWalk.equal(
                    requests.object(), shared.requests.object().id(), () -> copy().equals(shared.copy()));
        }
        return other instanceof List<?> list && ContentWalk.equal(requests.object(), 0, () -> copy().equals(list));
    }

    @Override
    public int hashCode() {
        return ContentWalk.hash(requests.object(), () -> copy().hashCode());
    }

    @Override
    public String toString() {
        return ContentWalk.text(requests.object(), this::print);
    }

    private String print() {
        StringJoiner text = new StringJoiner(", ", "[", "]");
        for (E element : copy()) {
            text.add(element instanceof SharedObject shared ? "#" + shared.id() : String.valueOf(element));
        }
        return text.toString();
    }
}
