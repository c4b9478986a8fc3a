// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Acknowledge;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.server.fixture.Configs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests acknowledgements that a client sends alone: they wait for the next entry of the log. */
class AcknowledgementsTest {
    private static final int FRAME_BYTES = 1 << 20;
    private static final int FRAMES = 12;

    private final LeadingGateway leader =
            new LeadingGateway(Configs.of("acknowledged", Path.of("unused"), 1).queuedBytes(8L * FRAME_BYTES));
    private final FakeClient client = new FakeClient();

    @AfterEach
    void close() {
        leader.close();
    }

    /** Returns a frame of that many bytes or a few more. */
    private static ClientFrame frame() {
        Request acknowledge = Request.newBuilder()
                .setAcknowledge(Acknowledge.newBuilder()
                        .addAllSequences(LongStream.rangeClosed(1, Limits.ACKNOWLEDGED_PER_COMMAND)
                                .map(sequence -> Long.MAX_VALUE - sequence)
                                .boxed()
                                .toList()))
                .build();
        Requests.Builder requests = Requests.newBuilder();
        for (int bytes = 0; bytes < FRAME_BYTES; bytes += acknowledge.getSerializedSize()) {
            requests.addRequests(acknowledge);
        }
        return ClientFrame.newBuilder().setRequests(requests).build();
    }

    @Test
    void acknowledgements_untilTheyAreInTheLog_useUpTheWindowOfTheirClient() {
        SessionStream stream = leader.greet(client);
        ClientFrame frame = frame();
        int requested = client.requested.get();
        for (int i = 0; i < FRAMES; i++) {
            leader.callOf(stream).onNext(frame);
        }
        int taken = client.requested.get() - requested;
        assertThat(taken).as("frames after which the next one was requested").isBetween(4, FRAMES - 1);

        eventually("the client is read again", Duration.ofSeconds(10), () -> {
            leader.gateway.log().batcher().pulse();
            leader.gateway.streams().resumeReading();
            return client.requested.get() > requested + taken;
        });
    }
}
