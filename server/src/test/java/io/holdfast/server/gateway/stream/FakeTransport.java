// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.Status;
import io.holdfast.server.fixture.FakeServerCall;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Transport of a stream that stores the sent frames. */
class FakeTransport<T> extends FakeServerCall<T> {
    final List<T> frames = new CopyOnWriteArrayList<>();
    final AtomicInteger requested = new AtomicInteger();
    /** Exception that sending a frame throws; null for none. */
    volatile Throwable broken;

    /** Action that runs before a frame is sent. It may block the sending thread. */
    volatile Runnable beforeSend = () -> {};

    volatile boolean ready = true;
    /** True if the transport accepts only one frame until {@link #drain}. */
    volatile boolean slow;

    volatile boolean completed;
    volatile Status status;
    private volatile Runnable onReady = () -> {};

    /** Makes the transport ready, as if the client had read. */
    void drain() {
        ready = true;
        onReady.run();
    }

    @Override
    public void onNext(T frame) {
        beforeSend.run();
        Throwable thrown = broken;
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown instanceof RuntimeException exception) {
            throw exception;
        }
        frames.add(frame);
        if (slow) {
            ready = false;
        }
    }

    @Override
    public void onError(Throwable failure) {
        status = Status.fromThrowable(failure);
        completed = true;
    }

    @Override
    public void onCompleted() {
        status = Status.OK;
        completed = true;
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void setOnReadyHandler(Runnable handler) {
        onReady = handler;
    }

    @Override
    public void request(int count) {
        requested.addAndGet(count);
    }
}
