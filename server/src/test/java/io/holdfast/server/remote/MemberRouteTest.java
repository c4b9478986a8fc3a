// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.server.config.Endpoint;
import java.net.ConnectException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberRouteTest {
    @Test
    void problem_namesTheRelay_ifThereIsOne() {
        var refused =
                Status.UNAVAILABLE.withCause(new ConnectException("refused")).asException();
        try (MemberRoute route = new MemberRoute(
                        "n1",
                        new Endpoint("127.0.0.1", 1),
                        node -> NettyChannelBuilder.forAddress(node.host(), node.port())
                                .usePlaintext(),
                        Optional.empty());
                MemberConnection relayed =
                        route.through(new Endpoint("127.0.0.1", 2)).connection()) {
            assertThat(route.connection().problem(refused)).isEqualTo("does not respond (refused); is it running?");
            assertThat(relayed.problem(refused))
                    .isEqualTo("does not respond through the relay 127.0.0.1:2 (refused); are both running?");
            assertThat(relayed.problem(Status.DEADLINE_EXCEEDED.asException()))
                    .isEqualTo("did not respond in time through the relay 127.0.0.1:2");
        }
    }
}
