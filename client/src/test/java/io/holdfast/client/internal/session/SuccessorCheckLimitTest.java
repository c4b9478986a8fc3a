// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.transport.ChannelSecurity;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.NettyChannels;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.Welcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuccessorCheckLimitTest {
    private final List<Route> attempts = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"1, 200", "40, 200", "300, 1500"})
    void silentRelay_getsFiveRoundTrips_andAtLeast200Millis(long roundTrip, long limit) throws IOException {
        Duration ttl = Duration.ofSeconds(10);
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
                Channels channels = new Recorded();
                Callbacks callbacks = new Callbacks("test", null, null)) {
            String balancer = "127.0.0.1:" + silent.getLocalPort();
            var options = new SessionOptions(List.of(balancer), "test", "here", ttl, ttl, 1, () -> 0, Observers.NONE);
            Member follower = Member.newBuilder().setNode("b").setAddress("b:1").build();
            var routes = new ClusterRoutes(List.of(), List.of(follower), "a", new Route("a:1", balancer), true, true);
            try (SessionKeeper keeper = new SessionKeeper(options, channels, new SessionStateNotifier(callbacks))) {
                keeper.current()
                        .welcomed(Welcome.newBuilder().setTtlMillis(10_000).build(), 0);
                Lease lease = keeper.current().lease();
                lease.answered(lease.sending(0), MILLISECONDS.toNanos(roundTrip));
                SuccessorCheck check = new SuccessorCheck(keeper, channels);

                check.begin(Hello.getDefaultInstance(), routes, 0, 0);
                check.begin(Hello.getDefaultInstance(), routes, 0, MILLISECONDS.toNanos(limit) - 1);
                assertThat(attempts).containsExactly(new Route("b:1", balancer));

                check.begin(Hello.getDefaultInstance(), routes, 0, MILLISECONDS.toNanos(limit));
                assertThat(attempts).hasSize(2);
            }
        }
    }

    private final class Recorded implements Channels {
        private final Channels real = new NettyChannels("test", Observers.NONE, ChannelSecurity.NONE);

        @Override
        public ManagedChannel open(Route route, ConnectProgress progress) {
            return real.open(route, progress);
        }

        @Override
        public Channel forStreams(Route route, ConnectProgress progress) {
            attempts.add(route);
            return real.forStreams(route, progress);
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
