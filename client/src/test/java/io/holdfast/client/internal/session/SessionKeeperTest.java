// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.client.internal.transport.Route;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionKeeperTest {
    @Test
    void errorInTheSessionThread_endsConnectAtOnce_withTheCause() {
        Error missing = new NoClassDefFoundError("com/google/protobuf/RuntimeVersion");
        Channels broken = new Channels() {
            @Override
            public ManagedChannel open(Route route, ConnectProgress progress) {
                throw missing;
            }

            @Override
            public ManagedChannel forStreams(Route route, ConnectProgress progress) {
                return open(route, progress);
            }

            @Override
            public void close() {}
        };
        SessionOptions options = new SessionOptions(
                List.of("127.0.0.1:1"),
                "test",
                "here",
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                1_000,
                System::nanoTime,
                Observers.NONE);
        try (Callbacks callbacks = new Callbacks("test", null, null);
                SessionKeeper keeper = new SessionKeeper(options, broken, new SessionStateNotifier(callbacks))) {
            assertThatThrownBy(keeper::start)
                    .hasMessageContaining("RuntimeVersion")
                    .hasCause(missing);
        }
    }
}
