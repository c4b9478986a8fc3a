// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.grpc.ServerCall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Listener of a call that starts later, on another thread. It keeps the events until then. */
final class DeferredListener<Q> extends ServerCall.Listener<Q> {
    /** Events before the start. No message is among them, because nothing has requested one. */
    private final List<Consumer<ServerCall.Listener<Q>>> early = new ArrayList<>();

    private ServerCall.@Nullable Listener<Q> started;

    /** Starts the call. Events wait meanwhile, because gRPC requires that they do not overlap. */
    synchronized void start(Supplier<ServerCall.Listener<Q>> call) {
        ServerCall.Listener<Q> listener = call.get();
        started = listener;
        early.forEach(event -> event.accept(listener));
        early.clear();
    }

    private synchronized void pass(Consumer<ServerCall.Listener<Q>> event) {
        if (started == null) {
            early.add(event);
        } else {
            event.accept(started);
        }
    }

    @Override
    public void onMessage(Q message) {
        pass(listener -> listener.onMessage(message));
    }

    @Override
    public void onHalfClose() {
        pass(ServerCall.Listener::onHalfClose);
    }

    @Override
    public void onCancel() {
        pass(ServerCall.Listener::onCancel);
    }

    @Override
    public void onComplete() {
        pass(ServerCall.Listener::onComplete);
    }

    @Override
    public void onReady() {
        pass(ServerCall.Listener::onReady);
    }
}
