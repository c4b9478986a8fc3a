// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Channel whose calls never fail because of an earlier attempt to connect. Safe for any thread.
 *
 * <p>After a failed attempt, a channel of gRPC fails each call with that error until it has connected again, even after
 * {@link ManagedChannel#resetConnectBackoff}. A node that has just started would count as down. And gRPC keeps a
 * connection to a machine that drops all packets for as long as TCP does, which is many minutes. So this class replaces
 * a failed or silent channel before the next call.
 */
public final class ReconnectingChannel extends Channel implements AutoCloseable {
    /** Time from the start of a call that has timed out, without a later answer, after which a connection is silent. */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The same time for an attempt to connect. Its handshakes may take longer than the deadline of each call. */
    private static final long CONNECTING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Supplier<ManagedChannel> factory;
    private final LongSupplier nanos;
    private ManagedChannel current;
    private OptionalLong silentSince = OptionalLong.empty();
    /** True if the last call was unavailable. gRPC fails a call before it reports the new state of its channel. */
    private boolean wasUnavailable;

    /** @param factory returns a new channel to the node */
    public ReconnectingChannel(Supplier<ManagedChannel> factory) {
        this(factory, System::nanoTime);
    }

    ReconnectingChannel(Supplier<ManagedChannel> factory, LongSupplier nanos) {
        this.factory = factory;
        this.nanos = nanos;
        this.current = factory.get();
    }

    @Override
    public synchronized <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        ConnectivityState state = current.getState(false);
        long patience = state == ConnectivityState.READY ? SILENT_NANOS : CONNECTING_NANOS;
        long now = nanos.getAsLong();
        boolean hasFailed = state == ConnectivityState.TRANSIENT_FAILURE
                || (state == ConnectivityState.CONNECTING && wasUnavailable);
        if (hasFailed || now - silentSince.orElse(now) >= patience) {
            reconnect();
        }
        ManagedChannel used = current;
        return new SimpleForwardingClientCall<>(used.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                ended(used, now, status.getCode());
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    @SuppressWarnings("ReferenceEquality") // the same channel
    private synchronized void ended(ManagedChannel used, long began, Status.Code code) {
        if (used == current && code != Status.Code.CANCELLED) {
            wasUnavailable = code == Status.Code.UNAVAILABLE;
            silentSince = code == Status.Code.DEADLINE_EXCEEDED
                    ? OptionalLong.of(silentSince.orElse(began))
                    : OptionalLong.empty();
        }
    }

    /** Makes later calls use a new connection. Calls that have begun keep theirs, and their own errors. */
    public synchronized void reconnect() {
        if (!current.isShutdown()) {
            ManagedChannel replaced = current;
            current = factory.get();
            wasUnavailable = false;
            silentSince = OptionalLong.empty();
            replaced.shutdown();
        }
    }

    @Override
    public synchronized String authority() {
        return current.authority();
    }

    /** Fails the current calls and all later ones. */
    @Override
    public synchronized void close() {
        current.shutdownNow();
    }
}
