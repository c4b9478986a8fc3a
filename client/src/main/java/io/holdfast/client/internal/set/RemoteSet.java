// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.set;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.DecodedKeys;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.command.PagedReads;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.object.ContentWalk;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.watch.RemoteChanges;
import io.holdfast.client.internal.watch.WatchSpec;
import io.holdfast.client.internal.watch.Watches;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.set.SetInfo;
import io.holdfast.client.set.SetSteps;
import io.holdfast.client.set.SharedSet;
import io.holdfast.client.set.StaleSet;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Changes;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.SetParameters;
import io.holdfast.protocol.v1.Value;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A set of the cluster. */
public final class RemoteSet<E extends @Nullable Object> extends AbstractSet<E> implements SharedSet<E> {
    private final ObjectRef object;
    private final ContentCodec<E> codec;
    private final CommandExecutor executor;
    private final SetRequests<E> requests;

    RemoteSet(ObjectRef object, ContentCodec<E> codec, CommandExecutor executor) {
        this.object = object;
        this.codec = codec;
        this.executor = executor;
        this.requests = new SetRequests<>(object, codec, executor);
    }

    /** Opens or creates a set. */
    public static <E extends @Nullable Object> SharedSet<E> open(ObjectOpener opener, Codec<E> elements) {
        Parameters.Builder parameters = Parameters.newBuilder().setSet(SetParameters.getDefaultInstance());
        return new RemoteSet<>(opener.open(parameters), ContentCodec.of(elements), opener.executor());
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
    public SetInfo inspect() {
        return executor.query(Inspections.of(id(), SetKind.KIND));
    }

    @Override
    public SharedSet<E> guardedBy(LockHandle held) {
        return new RemoteSet<>(object, codec, executor.guardedBy(held));
    }

    @Override
    public SharedSet<E> guardedBy(Guard guard) {
        return new RemoteSet<>(object, codec, executor.guarded(guard));
    }

    @Override
    public StaleSet<E> stale() {
        return new RemoteStaleSet<>(requests);
    }

    @Override
    public SetSteps<E> step() {
        return new RemoteSetSteps<>(requests, executor);
    }

    @Override
    public boolean add(E element) {
        return executor.execute(requests.add(List.of(requests.encode(element))));
    }

    @Override
    public CompletableFuture<Boolean> addAsync(E element) {
        return executor.executeAsync(requests.add(List.of(requests.encode(element))));
    }

    @Override
    public boolean remove(@Nullable Object element) {
        Value wanted = requests.lookup(element);
        return wanted != null && executor.execute(requests.remove(List.of(wanted)));
    }

    @Override
    public CompletableFuture<Boolean> removeAsync(E element) {
        Value wanted = requests.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(false)
                : executor.executeAsync(requests.remove(List.of(wanted)));
    }

    @Override
    public boolean contains(@Nullable Object element) {
        Value wanted = requests.lookup(element);
        return wanted != null && executor.query(requests.contains(wanted));
    }

    @Override
    public CompletableFuture<Boolean> containsAsync(E element) {
        Value wanted = requests.lookup(element);
        return wanted == null
                ? CompletableFuture.completedFuture(false)
                : executor.queryAsync(requests.contains(wanted));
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

    @Override
    public void clear() {
        executor.execute(requests.clear());
    }

    @Override
    public CompletableFuture<@Nullable Void> clearAsync() {
        return executor.executeAsync(requests.clear());
    }

    @Override
    public boolean update(Collection<? extends E> remove, Collection<? extends E> add) {
        return executor.execute(requests.update(remove, add));
    }

    @Override
    public CompletableFuture<Boolean> updateAsync(Collection<? extends E> remove, Collection<? extends E> add) {
        return executor.executeAsync(requests.update(remove, add));
    }

    @Override
    public E pop() {
        return executor.execute(requests.pop());
    }

    @Override
    public CompletableFuture<E> popAsync() {
        return executor.executeAsync(requests.pop());
    }

    @Override
    public boolean addAll(Collection<? extends E> elements) {
        return inParts(elements.stream().map(requests::encode).toList(), requests::add);
    }

    @Override
    public boolean removeAll(Collection<?> elements) {
        return inParts(
                elements.stream()
                        .flatMap(each -> Stream.ofNullable(requests.lookup(each)))
                        .toList(),
                requests::remove);
    }

    @Override
    public boolean retainAll(Collection<?> elements) {
        Objects.requireNonNull(elements, "elements");
        if (isSame(elements)) {
            return false;
        }
        Collection<?> kept = elements instanceof SharedSet<?> shared ? shared.copy() : elements;
        return removeIf(element -> !kept.contains(element));
    }

    @Override
    public boolean removeIf(Predicate<? super E> condition) {
        Objects.requireNonNull(condition, "condition");
        List<Value> all = executor.reads().read(requests.all((elements, revision) -> elements));
        return inParts(
                all.stream().filter(each -> condition.test(codec.decode(each))).toList(), requests::remove);
    }

    /** Sends the elements with few commands, one after the other. Returns whether any has changed the set. */
    private boolean inParts(List<Value> elements, Function<List<Value>, TypedCommand<Boolean>> command) {
        boolean hasChanged = false;
        for (List<Value> part : executor.limits().<Value>batch(Batch.KEYS).split(elements)) {
            hasChanged |= executor.execute(command.apply(part));
        }
        return hasChanged;
    }

    @Override
    public Iterator<E> iterator() {
        return new PageIterator<>(
                        executor.query(requests.page(0, PageIterator.FIRST_PAGE)),
                        SetElements::getElementsList,
                        page -> page.getNext() == 0,
                        page -> executor.query(requests.page(page.getNext(), SetRequests.PAGE)))
                .<E>decoded(codec::decode, element -> executor.execute(requests.remove(List.of(element))));
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliteratorUnknownSize(
                iterator(), Spliterator.ORDERED | Spliterator.DISTINCT | Spliterator.CONCURRENT);
    }

    @Override
    public Set<E> copy() {
        return executor.reads().read(requests.all((elements, revision) -> decoded(elements)));
    }

    @Override
    public CompletableFuture<Set<E>> copyAsync() {
        return executor.reads().readAsync(requests.all((elements, revision) -> decoded(elements)));
    }

    private Set<E> decoded(List<Value> elements) {
        return DecodedKeys.set(elements.stream().map(codec::decode).toList());
    }

    @Override
    public Changes<E, Void> changes() {
        return new RemoteChanges<>(executor, WatchSpec.of(object), codec, ContentCodec.onlyNull());
    }

    @Override
    public Baseline<Set<E>> baseline() {
        PagedReads reads = executor.unbound().reads();
        return Watches.of(executor)
                .subscriptions()
                .baseline(
                        WatchSpec.of(object),
                        () -> reads.read(
                                requests.all((elements, revision) -> new Baseline<>(decoded(elements), revision))));
    }

    @Override
    public CompletableFuture<Baseline<Set<E>>> baselineAsync() {
        return executor.callbacks().supplyAsync(this::baseline);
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
        return isSame(other)
                || (other instanceof Set
                        && copy().equals(other instanceof SharedSet<?> shared ? shared.copy() : other));
    }

    /** Returns whether the other object is an instance for the same set. */
    private boolean isSame(@Nullable Object other) {
        return other instanceof RemoteSet<?> set
                && id() == set.id()
                && executor.client().sharesClusterWith(set.executor.client());
    }

    @Override
    public int hashCode() {
        return copy().hashCode();
    }

    @Override
    public String toString() {
        return ContentWalk.text(object, () -> copy().toString());
    }
}
