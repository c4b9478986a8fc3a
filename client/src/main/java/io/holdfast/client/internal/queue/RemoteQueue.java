// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.QueueSteps;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QueueAnswer;
import io.holdfast.protocol.v1.QueueParameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A queue of the cluster. */
public final class RemoteQueue<E> extends QueueCollection<E> {
    RemoteQueue(ObjectRef object, QueueOptions options, Codec<E> codec, CommandExecutor executor) {
        super(options, ContentCodec.of(codec), new QueueRequests(object, executor), new UndecodedItems(object));
    }

    private RemoteQueue(RemoteQueue<E> other, QueueRequests requests) {
        super(other.options, other.codec, requests, other.undecoded);
    }

    /** Opens or creates a queue. */
    public static <E> SharedQueue<E> open(ObjectOpener opener, QueueOptions options, Codec<E> items) {
        QueueParameters.Builder queue = QueueParameters.newBuilder()
                .setMaxsize(options.maxsize())
                .setMaxDeliveries(options.maxDeliveries())
                .setDeadLetter(options.deadLetter());
        ObjectRef object = opener.open(Parameters.newBuilder().setQueue(queue));
        return new RemoteQueue<>(object, options, items, opener.executor());
    }

    @Override
    public long id() {
        return requests.object().id();
    }

    @Override
    public String name() {
        return requests.object().name();
    }

    @Override
    public QueueOptions options() {
        return options;
    }

    // ---- put -----------------------------------------------------------------------------------------

    @Override
    public void put(E item) throws InterruptedException {
        requests.executor().await(requests.put(bulk.single(item)));
    }

    @Override
    public CompletableFuture<@Nullable Void> putAsync(E item) {
        return requests.executor().awaitAsync(requests.put(bulk.single(item)));
    }

    @Override
    public boolean offer(E item, long time, TimeUnit unit) throws InterruptedException {
        return requests.executor().await(requests.offer(bulk.single(item), Timeouts.nanos(time, unit)));
    }

    @Override
    public boolean offer(E item, Duration timeout) throws InterruptedException {
        return requests.executor().await(requests.offer(bulk.single(item), Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<Boolean> offerAsync(E item, Duration timeout) {
        return requests.executor().awaitAsync(requests.offer(bulk.single(item), Timeouts.nanos(timeout)));
    }

    @Override
    public void putAll(Collection<? extends E> items) throws InterruptedException {
        requireOther(items, "added");
        if (!items.isEmpty()) {
            requests.executor().await(requests.put(bulk.forOne(items)));
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> putAllAsync(Collection<? extends E> items) {
        requireOther(items, "added");
        return items.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : requests.executor().awaitAsync(requests.put(bulk.forOne(items)));
    }

    @Override
    public int remainingCapacity() {
        return options.maxsize() == 0
                ? Integer.MAX_VALUE
                : (int) Math.max(0, Math.min(Integer.MAX_VALUE, options.maxsize() - usedCapacity()));
    }

    // ---- delays --------------------------------------------------------------------------------------

    @Override
    public long putDelayed(E item, Duration delay) throws InterruptedException {
        return requests.executor().await(requests.putDelayed(bulk.single(item), delay));
    }

    @Override
    public CompletableFuture<Long> putDelayedAsync(E item, Duration delay) {
        return requests.executor().awaitAsync(requests.putDelayed(bulk.single(item), delay));
    }

    @Override
    public SharedQueue<E> delayedBy(Duration delay) {
        return new RemoteQueue<>(this, requests.delayedBy(QueueRequests.nanos(delay)));
    }

    @Override
    public boolean cancelDelayed(long ticket) {
        return requests.executor().execute(requests.cancelDelayed(ticket));
    }

    @Override
    public CompletableFuture<Boolean> cancelDelayedAsync(long ticket) {
        return requests.executor().executeAsync(requests.cancelDelayed(ticket));
    }

    @Override
    public long delayedCount() {
        return requests.executor().query(requests.count(QueueAnswer::getDelayed));
    }

    @Override
    public CompletableFuture<Long> delayedCountAsync() {
        return requests.executor().queryAsync(requests.count(QueueAnswer::getDelayed));
    }

    // ---- take ----------------------------------------------------------------------------------------

    @Override
    @SuppressWarnings("NullAway") // null only if a client in another language has put null
    public E take() throws InterruptedException {
        return take(first(WaitCommand.UNBOUNDED));
    }

    @Override
    public CompletableFuture<@Nullable E> takeAsync() {
        return takeAsync(first(WaitCommand.UNBOUNDED));
    }

    @Override
    public @Nullable E poll(long time, TimeUnit unit) throws InterruptedException {
        return take(first(Timeouts.nanos(time, unit)));
    }

    @Override
    public @Nullable E poll(Duration timeout) throws InterruptedException {
        return take(first(Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<@Nullable E> pollAsync(Duration timeout) {
        return takeAsync(first(Timeouts.nanos(timeout)));
    }

    @Override
    public List<E> poll(int max, Duration timeout) throws InterruptedException {
        return take(all(max, Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<List<E>> pollAsync(int max, Duration timeout) {
        return takeAsync(all(max, Timeouts.nanos(timeout)));
    }

    @Override
    public int drainTo(Collection<? super E> target) {
        return drainTo(target, Integer.MAX_VALUE);
    }

    @Override
    public int drainTo(Collection<? super E> target, int max) {
        requireOther(Objects.requireNonNull(target, "target"), "drained");
        return new DrainOperation<>(this, target).run(max);
    }

    // ---- receive -------------------------------------------------------------------------------------

    @Override
    @SuppressWarnings("NullAway") // null only after a timeout
    public Delivery<E> receive() throws InterruptedException {
        return requests.executor().await(delivery(WaitCommand.UNBOUNDED));
    }

    @Override
    @SuppressWarnings("NullAway") // null only after a timeout
    public CompletableFuture<Delivery<E>> receiveAsync() {
        return requests.executor().awaitAsync(delivery(WaitCommand.UNBOUNDED));
    }

    @Override
    public @Nullable Delivery<E> receive(Duration timeout) throws InterruptedException {
        return requests.executor().await(delivery(Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<@Nullable Delivery<E>> receiveAsync(Duration timeout) {
        return requests.executor().awaitAsync(delivery(Timeouts.nanos(timeout)));
    }

    @Override
    public List<Delivery<E>> receive(int max, Duration timeout) throws InterruptedException {
        return requests.executor().await(deliveries(max, Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<List<Delivery<E>>> receiveAsync(int max, Duration timeout) {
        return requests.executor().awaitAsync(deliveries(max, Timeouts.nanos(timeout)));
    }

    private WaitCommand<@Nullable Delivery<E>> delivery(long timeoutNanos) {
        return requests.get(
                1,
                true,
                timeoutNanos,
                null,
                (items, session) -> new RemoteDelivery<>(items.get(0), codec, requests, session));
    }

    private WaitCommand<List<Delivery<E>>> deliveries(int max, long timeoutNanos) {
        return requests.get(
                max,
                true,
                timeoutNanos,
                List.of(),
                (items, session) -> items.stream()
                        .<Delivery<E>>map(item -> new RemoteDelivery<>(item, codec, requests, session))
                        .toList());
    }

    @Override
    public void ackAll(Collection<Delivery<E>> deliveries) {
        Map<Session, List<RemoteDelivery<E>>> bySession = new LinkedHashMap<>();
        for (Delivery<E> each : deliveries) {
            RemoteDelivery<E> delivery = (RemoteDelivery<E>) each;
            bySession
                    .computeIfAbsent(delivery.session(), first -> new ArrayList<>())
                    .add(delivery);
        }
        bySession.forEach((session, all) -> DeliveryBatch.acknowledge(requests, session, all));
    }

    @Override
    public CompletableFuture<@Nullable Void> ackAllAsync(Collection<Delivery<E>> deliveries) {
        List<Delivery<E>> all = List.copyOf(deliveries);
        return requests.executor().callbacks().runAsync(() -> ackAll(all));
    }

    @Override
    public long redrive(long max) {
        return requests.redrive(options.deadLetter(), max);
    }

    @Override
    public CompletableFuture<Long> redriveAsync(long max) {
        return requests.executor().callbacks().supplyAsync(() -> redrive(max));
    }

    // ---- processed items -----------------------------------------------------------------------------

    @Override
    public void taskDone(long items) {
        requests.executor().execute(requests.taskDone(items));
    }

    @Override
    public CompletableFuture<@Nullable Void> taskDoneAsync(long items) {
        return requests.executor().executeAsync(requests.taskDone(items));
    }

    @Override
    public void join() throws InterruptedException {
        requests.executor().await(requests.join(WaitCommand.UNBOUNDED));
    }

    @Override
    public boolean join(Duration timeout) throws InterruptedException {
        return requests.executor().await(requests.join(Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<@Nullable Void> joinAsync() {
        return requests.executor()
                .awaitAsync(requests.join(WaitCommand.UNBOUNDED).withoutResult());
    }

    @Override
    public CompletableFuture<Boolean> joinAsync(Duration timeout) {
        return requests.executor().awaitAsync(requests.join(Timeouts.nanos(timeout)));
    }

    // ---- shutdown ------------------------------------------------------------------------------------

    @Override
    public void shutdown() {
        requests.executor().execute(requests.shutdown(false));
    }

    @Override
    public CompletableFuture<@Nullable Void> shutdownAsync() {
        return requests.executor().executeAsync(requests.shutdown(false));
    }

    @Override
    public void shutdownNow() {
        requests.executor().execute(requests.shutdown(true));
    }

    @Override
    public CompletableFuture<@Nullable Void> shutdownNowAsync() {
        return requests.executor().executeAsync(requests.shutdown(true));
    }

    @Override
    public CompletableFuture<@Nullable Void> clearAsync() {
        return requests.executor().executeAsync(requests.clear());
    }

    @Override
    public SharedQueue<E> guardedBy(LockHandle held) {
        return new RemoteQueue<>(this, requests.with(requests.executor().guardedBy(held)));
    }

    @Override
    public SharedQueue<E> guardedBy(Guard guard) {
        return new RemoteQueue<>(this, requests.with(requests.executor().guarded(guard)));
    }

    @Override
    public QueueSteps<E> step() {
        return new RemoteQueueSteps<>(requests, bulk);
    }
}
