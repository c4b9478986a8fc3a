// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.internal.transaction.Grant;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.step.Step;
import io.holdfast.protocol.v1.QueueItem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A delivery of an item to a session. */
final class RemoteDelivery<E> implements Delivery<E> {
    private enum Phase {
        OPEN,
        SETTLING,
        SETTLED
    }

    private final QueueItem item;
    private final ContentCodec<E> codec;
    private final QueueRequests requests;
    private final Session session;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.OPEN);

    RemoteDelivery(QueueItem item, ContentCodec<E> codec, QueueRequests requests, Session session) {
        this.item = item;
        this.codec = codec;
        this.requests = requests.with(requests.executor().boundTo(session));
        this.session = session;
    }

    @Override
    public long id() {
        return item.getId();
    }

    @Override
    public E value() {
        return codec.decode(item.getValue());
    }

    @Override
    public int deliveries() {
        return item.getDeliveries();
    }

    /** Returns the session that the item was delivered to. */
    Session session() {
        return session;
    }

    @Override
    public void ack() {
        settle(QueueRequests::acknowledge);
    }

    @Override
    public CompletableFuture<@Nullable Void> ackAsync() {
        return settleAsync(QueueRequests::acknowledge);
    }

    @Override
    public void nack() {
        settle(QueueRequests::reject);
    }

    @Override
    public CompletableFuture<@Nullable Void> nackAsync() {
        return settleAsync(QueueRequests::reject);
    }

    @Override
    public void nack(Duration delay) {
        settle(rejectingAfter(delay));
    }

    @Override
    public CompletableFuture<@Nullable Void> nackAsync(Duration delay) {
        return settleAsync(rejectingAfter(delay));
    }

    private static Settling rejectingAfter(Duration delay) {
        long nanos = QueueRequests.nanos(delay);
        return (requests, ids) -> requests.reject(ids, nanos);
    }

    @Override
    public void close() {
        if (phase.get() == Phase.OPEN && session.state() != SessionState.LOST) {
            nack();
        }
    }

    @Override
    public Step<@Nullable Void> ackStep() {
        return step(QueueRequests::acknowledge);
    }

    @Override
    public Step<@Nullable Void> nackStep() {
        return step(QueueRequests::reject);
    }

    @Override
    public Step<@Nullable Void> nackStep(Duration delay) {
        return step(rejectingAfter(delay));
    }

    private Step<@Nullable Void> step(Settling operation) {
        return RemoteStep.releasing(
                requests.executor().client(),
                new Grant(this, this::begin, this::ended, this::failed),
                () -> new RemoteStep.Release(requests.executor(), operation.of(requests, List.of(id()))));
    }

    private interface Settling {
        TypedCommand<@Nullable Void> of(QueueRequests requests, List<Long> ids);
    }

    private void settle(Settling operation) {
        begin();
        try {
            requests.executor().execute(operation.of(requests, List.of(id())));
            ended();
        } catch (RuntimeException e) {
            throw failed(e);
        } catch (Error e) {
            reopen();
            throw e;
        }
    }

    private CompletableFuture<@Nullable Void> settleAsync(Settling operation) {
        try {
            begin();
        } catch (IllegalStateException | LeaseLostException e) {
            return CompletableFuture.failedFuture(e);
        }
        try {
            return requests.executor()
                    .executeAsync(operation.of(requests, List.of(id())))
                    .handle(this::completion);
        } catch (Error e) {
            reopen();
            throw e;
        }
    }

    private @Nullable Void completion(@Nullable Void nothing, @Nullable Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof RuntimeException e) {
            throw failed(e);
        }
        if (cause != null) {
            reopen();
            throw new CompletionException(cause);
        }
        ended();
        return null;
    }

    /** Marks the delivery as being acknowledged or rejected. */
    void begin() {
        if (session.state() == SessionState.LOST) {
            phase.set(Phase.SETTLED);
            throw lost("Its session " + session.id() + " was lost.");
        }
        if (!phase.compareAndSet(Phase.OPEN, Phase.SETTLING)) {
            throw new IllegalStateException("Delivery " + id() + " of queue " + requests.object()
                    + " was already acknowledged or" + " rejected.");
        }
    }

    void ended() {
        phase.set(Phase.SETTLED);
    }

    /** Marks the delivery as open again after an {@link Error}, so that the call can be repeated. */
    void reopen() {
        phase.set(Phase.OPEN);
    }

    /**
     * Handles a refused acknowledgement or rejection. Returns the exception for the caller. After a transient error,
     * the call can be repeated.
     */
    RuntimeException failed(RuntimeException e) {
        if (e instanceof CallbackRejectedException) { // the command itself was successful
            ended();
            return e;
        }
        if (e instanceof IllegalMonitorStateException) {
            ended();
            return lost(e.getMessage());
        }
        phase.set(session.state() == SessionState.LOST ? Phase.SETTLED : Phase.OPEN);
        return e;
    }

    private LeaseLostException lost(@Nullable String why) {
        return new LeaseLostException(
                "Delivery " + id() + " of queue " + requests.object() + " no longer belongs" + " to this client. " + why
                        + " The item is in the queue again, and other clients may have received it.");
    }

    @Override
    public String toString() {
        return "Delivery[" + id() + " of " + requests.object() + ", " + phase.get() + "]";
    }
}
