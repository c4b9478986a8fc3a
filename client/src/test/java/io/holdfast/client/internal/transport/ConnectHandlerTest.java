// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class ConnectHandlerTest {
    @Test
    void ipAddress_neverWaitsForANameServer() {
        ConnectProgress progress = new ConnectProgress();
        try (HostNames names = new HostNames("names", InetAddress::getAllByName, System::nanoTime)) {
            EmbeddedChannel channel = new EmbeddedChannel();
            ConnectHandler handler = new ConnectHandler(new NodeAddress("127.0.0.1", 1), names, progress);
            channel.pipeline().addFirst(handler);
            // The channel runs this task before the one that connects, as a busy event loop would.
            var step = channel.eventLoop().submit(progress::step);

            handler.connect(
                    channel.pipeline().firstContext(),
                    InetSocketAddress.createUnresolved("127.0.0.1", 1),
                    null,
                    channel.newPromise());
            channel.runPendingTasks();

            assertThat(step.getNow()).isEqualTo(ConnectProgress.Step.START);
            assertThat(progress.step()).isGreaterThanOrEqualTo(ConnectProgress.Step.CONNECT);
        }
    }
}
