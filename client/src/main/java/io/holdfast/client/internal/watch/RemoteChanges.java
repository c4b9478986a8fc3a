// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Change;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.ChangeListener;
import io.holdfast.client.watch.Changes;
import io.holdfast.client.watch.Watch;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.v1.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;

/** Starts watches, and gives their batches a type. */
public record RemoteChanges<K, V>(
        CommandExecutor executor, WatchSpec spec, ContentCodec<K> keys, ContentCodec<V> values)
        implements Changes<K, V> {

    /**
     * Returns the changes of one object.
     *
     * @throws IllegalStateException if the object has no name
     */
    public static <K, V> RemoteChanges<K, V> of(
            CommandExecutor executor, ObjectRef object, ContentCodec<K> keys, ContentCodec<V> values) {
        return new RemoteChanges<>(executor, WatchSpec.of(object), keys, values);
    }

    /**
     * Returns the result of a query as the baseline of these changes.
     *
     * @param query is called for each attempt
     */
    public <T> Baseline<T> baseline(Supplier<TypedQuery<T>> query) {
        CommandExecutor reader = executor.unbound();
        return watches().subscriptions().baseline(spec, () -> reader.query(Subscriptions.withRevision(query.get())));
    }

    @Override
    public Changes<K, V> after(long revision) {
        return new RemoteChanges<>(executor, spec.startingAfter(revision), keys, values);
    }

    @Override
    public Changes<K, V> after(WatchPosition position) {
        return new RemoteChanges<>(executor, spec.startingAfter(position), keys, values);
    }

    @Override
    public WatchPosition position(long revision) {
        return watches().position(revision);
    }

    @Override
    public Changes<K, V> withProgress() {
        return new RemoteChanges<>(executor, spec.withProgress(), keys, values);
    }

    @Override
    public Watch<K, V> watch() {
        return pull(watches().start(spec, watches().subscriptions().begin(spec)));
    }

    @Override
    public CompletableFuture<Watch<K, V>> watchAsync() {
        return startAsync(this::pull);
    }

    private Watch<K, V> pull(WatchDriver watch) {
        return new PulledWatch<>(watch, this::typed);
    }

    @Override
    public WatchHandle listen(ChangeListener<K, V> listener) {
        return watches().push(spec, sinkOf(listener));
    }

    @Override
    public CompletableFuture<WatchHandle> listenAsync(ChangeListener<K, V> listener) {
        PushedWatch.Sink sink = sinkOf(listener);
        return startAsync(watch -> watches().push(watch, sink, Long.MAX_VALUE));
    }

    private PushedWatch.Sink sinkOf(ChangeListener<K, V> listener) {
        Objects.requireNonNull(listener, "listener");
        return new PushedWatch.Sink() {
            @Override
            public void accept(ReceivedBatch batch) {
                listener.onChanges(typed(batch));
            }

            @Override
            public void ended(Throwable error, boolean isDeletion) {
                listener.onError(error);
            }
        };
    }

    /** Returns a future that fails with the plain exception, and whose watch is closed if nobody receives it. */
    @SuppressWarnings("FutureReturnValueIgnored") // the returned future gets the result
    private <H extends WatchHandle> CompletableFuture<H> startAsync(Function<WatchDriver, H> consumer) {
        CompletableFuture<H> future = new CallFuture<>();
        watches().subscriptions().beginAsync(spec).whenComplete((start, error) -> {
            if (error != null) {
                future.completeExceptionally(causeOf(error));
            } else if (!future.isDone()) {
                H handle = consumer.apply(watches().start(spec, start));
                if (!future.complete(handle)) {
                    handle.close();
                }
            }
        });
        return future;
    }

    private static Throwable causeOf(Throwable error) {
        Throwable cause = error.getCause();
        return error instanceof CompletionException && cause != null ? cause : error;
    }

    @Override
    public Flow.Publisher<ChangeBatch<K, V>> publisher() {
        return this::subscribe;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the subscriber gets the result
    private void subscribe(Flow.Subscriber<? super ChangeBatch<K, V>> subscriber) {
        SubscriberSink<ChangeBatch<K, V>> sink =
                new SubscriberSink<>(Objects.requireNonNull(subscriber, "subscriber"), this::typed);
        startAsync(watch -> watches().push(watch, sink, 0)).whenComplete((handle, error) -> {
            if (error != null) {
                watches().consumers().execute(() -> sink.refuse(error));
            }
        });
    }

    private ChangeBatch<K, V> typed(ReceivedBatch batch) {
        List<WatchEvent> events = batch.events();
        if (events.size() == 1) { // the usual batch, whose list is not copied again
            return new ChangeBatch<>(List.of(new RemoteChange<>(events.get(0), keys, values)), batch.revision());
        }
        List<Change<K, V>> changes = new ArrayList<>(events.size());
        events.forEach(event -> changes.add(new RemoteChange<>(event, keys, values)));
        return new ChangeBatch<>(changes, batch.revision());
    }

    private Watches watches() {
        return Watches.of(executor);
    }

    @Override
    public String toString() {
        return "Changes[" + spec + "]";
    }
}
