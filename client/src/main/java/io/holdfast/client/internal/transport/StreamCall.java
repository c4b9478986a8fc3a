// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stream with its own connection. It uses plain frames if the peer accepts them, and otherwise connects again with
 * gRPC. The event loop chooses the transport, and calls the listener. Any thread may cancel; one at a time may send.
 */
final class StreamCall<Q, R> extends ClientCall<Q, R> implements PlainOffer.Result {
    /** Connections over one route. Only the event loop calls the methods. */
    interface Transports {
        /** Begins a connection with the offer. Returns null if the route has recently declined one. */
        @Nullable
        Channel connect(PlainOffer offer);

        /** Notes that the route has declined an offer. */
        void declined();

        ManagedChannel openGrpc();
    }

    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final String authorization;
    private final Executor loop;
    private final Transports transports;

    /** Steps of the caller before the choice. There are few, because the call is not ready. Guarded by itself. */
    private final List<Consumer<ClientCall<Q, R>>> early = new ArrayList<>();

    private volatile @Nullable ClientCall<Q, R> chosen;

    // Only the event loop uses the following fields.
    /** Null before the start, after the choice, and after the end. */
    private @Nullable Listener<R> waiting;

    private @Nullable Channel socket;

    StreamCall(
            MethodDescriptor<Q, R> method,
            CallOptions options,
            String authorization,
            Executor loop,
            Transports transports) {
        this.method = method;
        this.options = options;
        this.authorization = authorization;
        this.loop = loop;
        this.transports = transports;
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
        loop.execute(() -> {
            waiting = listener;
            try {
                socket = transports.connect(new PlainOffer(this));
            } catch (Throwable e) { // for example, the process has no file descriptor left
                failed(e);
            }
            if (socket == null) {
                useGrpc();
            }
        });
    }

    @Override
    public void accepted(SharedSocket connection) {
        Listener<R> listener = waiting;
        if (listener == null) {
            return;
        }
        try {
            choose(new PlainCall<>(connection, method, options, authorization), listener);
            listener.onReady();
        } catch (Throwable e) {
            failed(e);
        }
    }

    @Override
    public void declined() {
        if (waiting != null) {
            transports.declined();
            useGrpc();
        }
    }

    @Override
    public void closed() {
        useGrpc();
    }

    private void useGrpc() {
        Listener<R> listener = waiting;
        if (listener == null) {
            return;
        }
        try {
            ManagedChannel channel = transports.openGrpc();
            choose(channel.newCall(method, options), new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                    channel.shutdownNow();
                    super.onClose(status, trailers);
                }
            });
        } catch (Throwable e) { // for example, gRPC refuses some host names
            failed(e);
        }
    }

    private void choose(ClientCall<Q, R> call, Listener<R> listener) {
        waiting = null;
        try {
            call.start(listener, new Metadata());
            synchronized (early) {
                early.forEach(step -> step.accept(call));
                early.clear();
                chosen = call;
            }
        } catch (Throwable e) { // for example, direct memory is full
            call.cancel("The stream was not begun", e);
        }
    }

    @Override
    public void failed(Throwable cause) {
        end(ConnectFailure.statusOf(cause));
    }

    private void end(Status status) {
        Listener<R> listener = waiting;
        waiting = null;
        if (socket != null) {
            var _ = socket.close();
        }
        if (listener != null) {
            listener.onClose(status, new Metadata());
        }
    }

    private void run(Consumer<ClientCall<Q, R>> step) {
        if (chosen == null) {
            synchronized (early) {
                if (chosen == null) {
                    early.add(step);
                    return;
                }
            }
        }
        step.accept(chosen);
    }

    @Override
    public void request(int messages) {
        run(call -> call.request(messages));
    }

    @Override
    public void sendMessage(Q message) {
        run(call -> call.sendMessage(message));
    }

    @Override
    public void halfClose() {
        throw new UnsupportedOperationException("The streams of a session end with cancel.");
    }

    @Override
    public boolean isReady() {
        ClientCall<Q, R> call = chosen;
        return call != null && call.isReady();
    }

    @Override
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
        try {
            loop.execute(() -> {
                ClientCall<Q, R> call = chosen;
                if (call == null) {
                    end(Status.CANCELLED.withDescription(why).withCause(cause));
                } else {
                    call.cancel(why, cause);
                }
            });
        } catch (RejectedExecutionException e) {
            // The client is closed, and the end of its event loop has closed all connections.
        }
    }
}
