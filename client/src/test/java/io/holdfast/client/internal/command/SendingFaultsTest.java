// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.holdfast.client.FakeCluster;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionOptions;
import io.holdfast.client.internal.session.SessionStateNotifier;
import io.holdfast.client.internal.transport.ChannelSecurity;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.NettyChannels;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.client.internal.value.RemoteValue;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests errors in the sending thread, before and after a message was sent, and the hand-over to the transport. */
@Timeout(60)
class SendingFaultsTest {
    private static final int THREADS = 8;
    private static final int CALLS = 200;
    /** Number of messages between two errors. */
    private static final int FAULTS = 150;

    private final AtomicInteger messages = new AtomicInteger();
    private final AtomicInteger faults = new AtomicInteger();
    private volatile Executor transport = Runnable::run;

    /** A network in which sending sometimes fails. */
    private final class Faulty implements Channels {
        private final Channels channels = new NettyChannels("test", Observers.NONE, ChannelSecurity.NONE);

        @Override
        public ManagedChannel open(Route route, ConnectProgress progress) {
            return channels.open(route, progress);
        }

        @Override
        public Channel forStreams(Route route, ConnectProgress progress) {
            return new FaultyChannel(channels.forStreams(route, progress));
        }

        @Override
        public void afterSending(Runnable task) {
            transport.execute(task);
        }

        @Override
        public void close() {
            channels.close();
        }
    }

    private final class FaultyChannel extends Channel {
        private final Channel channel;

        FaultyChannel(Channel channel) {
            this.channel = channel;
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {
                @Override
                public void sendMessage(Q message) {
                    boolean fails = messages.incrementAndGet() % FAULTS == 0;
                    if (fails && faults.incrementAndGet() % 2 == 0) {
                        throw new OutOfMemoryError("of the test, before sending");
                    }
                    super.sendMessage(message);
                    if (fails) {
                        throw new StackOverflowError("of the test, after sending");
                    }
                }
            };
        }

        @Override
        public String authority() {
            return channel.authority();
        }
    }

    @Test
    void errorsWhileSending_loseAndDoubleNothing() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                Callbacks callbacks = new Callbacks("test", null, null);
                Channels channels = new Faulty();
                SessionKeeper keeper =
                        new SessionKeeper(options(cluster), channels, new SessionStateNotifier(callbacks))) {
            keeper.start();
            long session = keeper.session().id();
            CommandExecutor executor = new CommandExecutor(keeper, callbacks, new StaleReads(() -> channels, keeper));
            SharedValue<Long> counter = counter(executor);
            List<CompletableFuture<?>> all = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                CompletableFuture<Void> finished = new CompletableFuture<>();
                all.add(finished);
                new Thread(() -> {
                            for (int call = 0; call < CALLS; call++) {
                                counter.addAndGet(1L);
                            }
                            finished.complete(null);
                        })
                        .start();
            }
            for (CompletableFuture<?> one : all) {
                one.get(40, TimeUnit.SECONDS);
            }
            assertThat(counter.get()).isEqualTo((long) THREADS * CALLS);
            assertThat(faults).hasPositiveValue();
            assertThat(keeper.session().id()).isEqualTo(session);
        } // closing the cluster checks that there is no gap in the sequence numbers
    }

    private static SessionOptions options(FakeCluster cluster) {
        return new SessionOptions(
                List.of(cluster.addresses()),
                "test",
                "here",
                Duration.ofSeconds(10),
                Duration.ofSeconds(10),
                1_000,
                System::nanoTime,
                Observers.NONE);
    }

    private static SharedValue<Long> counter(CommandExecutor executor) {
        return RemoteValue.open(new ObjectOpener(executor, "counter"), Typecode.INT64, DynamicCodec.plain(), 0L);
    }

    @Test
    void manyRequestsInFlight_areSentByTheTransport() throws Exception {
        Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        try (FakeCluster cluster = new FakeCluster(1);
                Callbacks callbacks = new Callbacks("test", null, null);
                Channels channels = new Faulty();
                SessionKeeper keeper =
                        new SessionKeeper(options(cluster), channels, new SessionStateNotifier(callbacks))) {
            keeper.start();
            SharedValue<Long> counter =
                    counter(new CommandExecutor(keeper, callbacks, new StaleReads(() -> channels, keeper)));
            cluster.mute();
            transport = tasks::add;

            int calls = cluster.received.size();
            for (; tasks.isEmpty() && calls < FAULTS / 2; calls++) {
                assertThat(counter.addAndGetAsync(1L)).isNotDone();
            }
            assertThat(counter.addAndGetAsync(1L)).isNotDone();
            int all = calls + 1;

            assertThat(tasks).as("one turn for both requests").hasSize(1);
            assertThat(cluster.received).hasSizeLessThan(all - 1);
            transport = Runnable::run;
            tasks.remove().run();
            cluster.await(() -> cluster.received.size() == all);
        }
    }
}
