// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a node without the log settings of the command line, as a program that embeds it does. */
@Tag("slow")
@Timeout(60)
class UnreadAnswerTest {
    @Test
    void clientThatLeavesWithoutReading_causesNoWarning(@TempDir Path folder) throws InterruptedException {
        Logger grpc = Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler");
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        grpc.addHandler(handler);
        try (LocalCluster cluster = new LocalCluster(Configs.of("unread", folder, 1))) {
            cluster.startAll().awaitReady();
            callAndLeave(cluster.client("n1"));
        } finally {
            grpc.removeHandler(handler);
            handler.close();
        }
        assertThat(log.toString(Charset.defaultCharset())).isEmpty();
    }

    private static void callAndLeave(Endpoint address) throws InterruptedException {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .flowControlWindow(1) // the rest of the answer stays in the node
                .build();
        CountDownLatch begun = new CountDownLatch(1);
        try {
            var call = channel.newCall(AdminGrpc.getIdentifyMethod(), CallOptions.DEFAULT);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onHeaders(Metadata headers) {
                            begun.countDown();
                        }
                    },
                    new Metadata());
            call.sendMessage(IdentifyRequest.getDefaultInstance());
            call.halfClose();
            begun.await();
        } finally {
            channel.shutdownNow();
        }
    }
}
