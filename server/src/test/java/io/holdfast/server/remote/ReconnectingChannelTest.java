// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.holdfast.protocol.v1.AdminGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the channel with a clock and with channels that the test controls. */
class ReconnectingChannelTest {
    private final List<Fake> channels = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final ReconnectingChannel channel = new ReconnectingChannel(this::open, nanos::get);
    private ConnectivityState state = ConnectivityState.READY;
    private ClientCall.Listener<?> lastCall;

    private ManagedChannel open() {
        channels.add(new Fake());
        return channels.get(channels.size() - 1);
    }

    /** Starts a call after some seconds, and returns the action that ends it. */
    private Consumer<Status> callAfter(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        channel.newCall(AdminGrpc.getIdentifyMethod(), CallOptions.DEFAULT)
                .start(new ClientCall.Listener<>() {}, new Metadata());
        ClientCall.Listener<?> call = lastCall;
        return status -> call.onClose(status, new Metadata());
    }

    @Test
    void connection_isReplaced_afterTwoSecondsOfTimeouts() {
        callAfter(0).accept(Status.DEADLINE_EXCEEDED);
        callAfter(1).accept(Status.DEADLINE_EXCEEDED);
        assertThat(channels).hasSize(1);

        callAfter(1);

        assertThat(channels).extracting(Fake::isShutdown).containsExactly(true, false);
    }

    @Test
    void connection_stays_afterAnAnswer_andWhileACallIsOnlyLong() {
        callAfter(0).accept(Status.DEADLINE_EXCEEDED);
        callAfter(1).accept(Status.PERMISSION_DENIED);
        callAfter(60);
        callAfter(60);

        assertThat(channels).hasSize(1);
    }

    @Test
    void attemptToConnect_hasFiveSeconds() {
        state = ConnectivityState.CONNECTING;
        callAfter(0).accept(Status.DEADLINE_EXCEEDED);
        callAfter(4).accept(Status.DEADLINE_EXCEEDED);
        assertThat(channels).hasSize(1);

        callAfter(1);

        assertThat(channels).hasSize(2);
    }

    @Test
    void failedAttempt_isReplacedOnce_evenBeforeItsChannelReportsTheFailure() {
        state = ConnectivityState.CONNECTING;
        callAfter(0).accept(Status.UNAVAILABLE);

        callAfter(0);
        callAfter(0);

        assertThat(channels).extracting(Fake::isShutdown).containsExactly(true, false);
    }

    @Test
    void timeoutOfAReplacedConnection_doesNotCountForTheNextOne() {
        Consumer<Status> old = callAfter(0);
        channel.reconnect();
        old.accept(Status.DEADLINE_EXCEEDED);

        callAfter(60);

        assertThat(channels).hasSize(2);
    }

    @Test
    void closedChannel_staysClosed() {
        callAfter(0).accept(Status.DEADLINE_EXCEEDED);
        channel.close();

        callAfter(60);

        assertThat(channels).extracting(Fake::isShutdown).containsExactly(true);
    }

    private final class Fake extends ManagedChannel {
        private boolean isShutdown;

        @Override
        public ConnectivityState getState(boolean connect) {
            return state;
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new ForwardingClientCall.SimpleForwardingClientCall<>(null) {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    lastCall = listener;
                }
            };
        }

        @Override
        public ManagedChannel shutdown() {
            isShutdown = true;
            return this;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return shutdown();
        }

        @Override
        public boolean isShutdown() {
            return isShutdown;
        }

        @Override
        public boolean isTerminated() {
            return isShutdown;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return isShutdown;
        }

        @Override
        public String authority() {
            return "fake";
        }
    }
}
