// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A bidirectional stream to one node, over a channel of {@link Channels#forStreams}. A subclass gets at most one end
 * event, and no event after it.
 *
 * <p>Only one thread at a time may send, because streams of gRPC are not thread-safe. All other methods are
 * thread-safe.
 *
 * @param <Q> the type of the messages to the node
 * @param <R> the type of the messages from the node
 */
public abstract class NodeStream<Q, R> implements ClientResponseObserver<Q, R> {
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicBoolean released = new AtomicBoolean();
    private @Nullable ClientCallStreamObserver<Q> out;

    /** Handles the readiness of the transport to send. Runs on the transport's thread and must not block. */
    protected abstract void becameReady();

    /** Handles a message. Runs on the transport's thread and must not block. */
    protected abstract void messageReceived(R message);

    /** Handles the end of the stream, unless it is muted or abandoned. Must not block. */
    protected abstract void ended(Status status);

    /** Returns whether the stream is open and the transport is ready to send. */
    public final boolean isReady() {
        ClientCallStreamObserver<Q> stream = out;
        return stream != null && !over.get() && stream.isReady();
    }

    /** Returns whether the stream has ended, or is muted. */
    protected final boolean isOver() {
        return over.get();
    }

    /** Sends a message, unless the stream has ended. The message may be lost if the stream ends meanwhile. */
    protected final void sendMessage(Q message) {
        ClientCallStreamObserver<Q> stream = out;
        if (stream == null || over.get()) {
            return;
        }
        try {
            stream.onNext(message);
        } catch (IllegalStateException e) { // another thread has just ended the stream
            finish(Status.UNAVAILABLE
                    .withDescription("The stream was closed while a message was sent")
                    .withCause(e));
        }
    }

    /** Ends the stream without a call of {@link #ended}. */
    public final void abandon(String why) {
        mute();
        release(why);
    }

    /** Stops the messages and the end event, but keeps the stream open until either side ends it. */
    public final void mute() {
        over.set(true);
    }

    private void finish(Status status) {
        boolean isReported = over.compareAndSet(false, true);
        release("The stream is over");
        if (isReported) {
            ended(status);
        }
    }

    private void release(String why) {
        if (!released.compareAndSet(false, true)) {
            return;
        }
        ClientCallStreamObserver<Q> stream = out;
        if (stream != null) {
            stream.cancel(why, null);
        }
    }

    @Override
    public final void beforeStart(ClientCallStreamObserver<Q> stream) {
        out = stream;
        stream.setOnReadyHandler(this::becameReady);
    }

    @Override
    public final void onNext(R message) {
        if (!over.get()) {
            messageReceived(message);
        }
    }

    @Override
    public final void onError(Throwable error) {
        finish(Status.fromThrowable(error));
    }

    @Override
    public final void onCompleted() {
        finish(Status.OK.withDescription("The node ended the stream"));
    }
}
