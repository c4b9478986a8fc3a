// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.command.ReadCursor;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.object.ContentWalk;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.protocol.v1.QueueFound;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueueItems;
import io.holdfast.protocol.v1.QueueRemoved;
import io.holdfast.protocol.v1.Value;
import java.util.AbstractQueue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implements the methods of a queue that do not wait, and the reads of all items. */
abstract sealed class QueueCollection<E> extends AbstractQueue<E> implements SharedQueue<E> permits RemoteQueue {
    /** Size of a page when all items are read. */
    private static final int PAGE_ROWS = 1_000;

    final QueueOptions options;
    final ContentCodec<E> codec;
    final QueueRequests requests;
    final UndecodedItems undecoded;
    final BulkPuts<E> bulk;

    QueueCollection(QueueOptions options, ContentCodec<E> codec, QueueRequests requests, UndecodedItems undecoded) {
        this.options = options;
        this.codec = codec;
        this.requests = requests;
        this.undecoded = undecoded;
        this.bulk = new BulkPuts<>(requests.executor(), requests, codec, options.maxsize());
    }

    // ---- put and take --------------------------------------------------------------------------------

    @Override
    public boolean offer(E item) {
        return requests.executor().awaitUninterruptibly(requests.offer(bulk.single(item), 0));
    }

    @Override
    public boolean addAll(Collection<? extends E> items) {
        requireOther(items, "added");
        return bulk.addAll(items);
    }

    /** Checks that the argument is not this queue. All instances for the same queue count as {@code this}. */
    final void requireOther(Collection<?> other, String what) {
        if (isSame(other)) {
            throw new IllegalArgumentException(
                    "A queue cannot be " + what + " to itself: both are " + requests.object() + ".");
        }
    }

    @Override
    public @Nullable E poll() {
        return firstOf(takeNow(1));
    }

    @Override
    public CompletableFuture<@Nullable E> pollAsync() {
        return takeAsync(first(0));
    }

    @Override
    public E remove() {
        List<E> taken = takeNow(1);
        if (taken.isEmpty()) {
            throw new NoSuchElementException("Queue empty");
        }
        return taken.get(0);
    }

    List<E> takeNow(int max) {
        undecoded.throwKept();
        return requests.executor().awaitUninterruptibly(all(max, 0));
    }

    @Override
    public @Nullable E peek() {
        return firstOf(requests.executor().query(requests.page(0, 1, this::decoded)));
    }

    @Override
    public CompletableFuture<@Nullable E> peekAsync() {
        return requests.executor().queryAsync(requests.page(0, 1, items -> firstOf(decoded(items))));
    }

    @Override
    public E element() {
        List<E> first = requests.executor().query(requests.page(0, 1, this::decoded));
        if (first.isEmpty()) {
            throw new NoSuchElementException("Queue empty");
        }
        return first.get(0);
    }

    // ---- reads ---------------------------------------------------------------------------------------

    @Override
    public int size() {
        return (int) Math.min(Integer.MAX_VALUE, sizeAsLong());
    }

    @Override
    public long sizeAsLong() {
        return requests.executor().query(requests.size());
    }

    @Override
    public CompletableFuture<Long> sizeAsLongAsync() {
        return requests.executor().queryAsync(requests.size());
    }

    @Override
    public boolean isEmpty() {
        return sizeAsLong() == 0;
    }

    /** Returns the number of items that count for the bound. */
    final long usedCapacity() {
        return requests.executor().query(requests.count(all -> all.getSize() + all.getDelayed()));
    }

    @Override
    public boolean isFull() {
        return options.maxsize() != 0 && usedCapacity() >= options.maxsize();
    }

    @Override
    public QueueInfo inspect() {
        return requests.executor().query(Inspections.of(requests.object().id(), QueueKind.KIND));
    }

    @Override
    public boolean contains(@Nullable Object item) {
        Value wanted = lookup(item);
        return wanted != null && requests.executor().reads().read(finding(wanted));
    }

    @Override
    public CompletableFuture<Boolean> containsAsync(E item) {
        Value wanted = lookup(item);
        return wanted == null
                ? CompletableFuture.completedFuture(false)
                : requests.executor().reads().readAsync(finding(wanted));
    }

    private PagedRead<QueueFound, Boolean> finding(Value wanted) {
        return new PagedRead<>(
                requests.find(wanted, 0),
                first -> first.getNext() == 0,
                first -> first.getId() != 0,
                cursor -> isIn(cursor, wanted));
    }

    private boolean isIn(ReadCursor cursor, Value wanted) {
        QueueFound found = cursor.query(requests.find(wanted, 0));
        while (found.getNext() != 0) {
            found = cursor.query(requests.find(wanted, found.getNext()));
        }
        return found.getId() != 0;
    }

    @Override
    public Object[] toArray() {
        return copy().toArray();
    }

    @Override
    public <T> T[] toArray(T[] target) {
        return copy().toArray(target);
    }

    @Override
    public String toString() {
        return ContentWalk.text(requests.object(), () -> copy().toString());
    }

    @Override
    public String clusterId() {
        return requests.executor().client().clusterId();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return isSame(other);
    }

    private boolean isSame(@Nullable Object other) {
        return other instanceof QueueCollection<?> queue
                && requests.object().id() == queue.requests.object().id()
                && requests.executor()
                        .client()
                        .sharesClusterWith(queue.requests.executor().client());
    }

    @Override
    public int hashCode() {
        return Long.hashCode(requests.object().id());
    }

    private List<E> copy() {
        return requests.executor()
                .reads()
                .read(new PagedRead<>(
                        requests.page(0, PAGE_ROWS, items -> items),
                        first -> first.getNext() == 0,
                        this::decoded,
                        this::copy));
    }

    private List<E> copy(ReadCursor cursor) {
        List<E> copy = new ArrayList<>();
        items(cursor::query, PAGE_ROWS).forEachRemaining(item -> copy.add(codec.decode(item.getValue())));
        return copy;
    }

    private PageIterator<QueueItems, QueueItem> items(
            Function<TypedQuery<QueueItems>, QueueItems> asker, int firstPage) {
        return new PageIterator<>(
                asker.apply(requests.page(0, firstPage, page -> page)),
                QueueItems::getItemsList,
                page -> page.getNext() == 0,
                last -> asker.apply(requests.page(last.getNext(), PAGE_ROWS, page -> page)));
    }

    @Override
    public Iterator<E> iterator() {
        return items(requests.executor()::query, PageIterator.FIRST_PAGE)
                .decoded(
                        item -> codec.decode(item.getValue()),
                        item -> requests.executor().execute(requests.removeItem(item.getId())));
    }

    @Override
    public Spliterator<E> spliterator() {
        return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED);
    }

    // ---- removal -------------------------------------------------------------------------------------

    @Override
    public boolean remove(@Nullable Object item) {
        Value wanted = lookup(item);
        if (wanted == null) {
            return false;
        }
        QueueRemoved removed = QueueRemoved.getDefaultInstance();
        do {
            removed = requests.executor().execute(requests.remove(wanted, removed.getNext()));
        } while (removed.getNext() != 0);
        return removed.getDone();
    }

    @Override
    public CompletableFuture<Boolean> removeAsync(E item) {
        return requests.executor().callbacks().supplyAsync(() -> remove(item));
    }

    @Override
    public void clear() {
        requests.executor().execute(requests.clear());
    }

    // ---- waits ---------------------------------------------------------------------------------------

    /** Waits for items that are taken from the queue. */
    <T extends @Nullable Object> T take(WaitCommand<T> wait) throws InterruptedException {
        undecoded.throwKept();
        return requests.executor().await(wait);
    }

    /** Waits like {@link #take(WaitCommand)}, without blocking. */
    <T extends @Nullable Object> CompletableFuture<T> takeAsync(WaitCommand<T> wait) {
        try {
            undecoded.throwKept();
        } catch (DecodingException e) {
            return CompletableFuture.failedFuture(e);
        }
        return requests.executor().awaitAsync(wait);
    }

    WaitCommand<TakenItems<E>> batch(int max, long timeoutNanos) {
        return requests.get(
                max, false, timeoutNanos, TakenItems.none(), (items, session) -> TakenItems.of(items, codec));
    }

    WaitCommand<List<E>> all(int max, long timeoutNanos) {
        return requests.get(
                max,
                false,
                timeoutNanos,
                List.of(),
                (items, session) -> undecoded.separate(TakenItems.of(items, codec)));
    }

    WaitCommand<@Nullable E> first(long timeoutNanos) {
        return requests.get(
                1,
                false,
                timeoutNanos,
                null,
                (items, session) -> codec.decodeTaken(items.get(0).getValue()));
    }

    private List<E> decoded(QueueItems items) {
        return items.getItemsList().stream()
                .map(item -> codec.decode(item.getValue()))
                .toList();
    }

    private static <E> @Nullable E firstOf(List<E> items) {
        return items.isEmpty() ? null : items.get(0);
    }

    /**
     * Encodes an object of any type. Returns null if this is not possible, so that the queue cannot contain the object.
     */
    @SuppressWarnings("unchecked") // the codec detects an object that is not an E
    private @Nullable Value lookup(@Nullable Object item) {
        if (item == null) {
            return null;
        }
        try {
            return requests.executor().limits().checkedValue(codec.encodeToMatch((E) item));
        } catch (ClassCastException | IllegalArgumentException e) {
            return null;
        }
    }
}
