// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.metrics.LimitMetrics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UnopenedStreamsTest {
    private static final long FIRST_MESSAGE = TimeUnit.SECONDS.toNanos(UnopenedStreams.FIRST_MESSAGE_SECONDS);

    private final LimitMeters registry = new LimitMeters();
    private final UnopenedStreams streams = new UnopenedStreams(2, new LimitMetrics(registry));

    /** Stream that stores the reasons for its end. */
    private final class Silent implements UnopenedStreams.Stream {
        private final List<String> details = new ArrayList<>();

        Silent(long openedAt) {
            streams.add(this, openedAt);
        }

        @Override
        public void refuseUnopened(String detail) {
            details.add(detail);
            streams.remove(this);
        }
    }

    @Test
    void streamAboveTheLimit_endsTheOldest_ofThoseWithoutAMessage() {
        Silent opened = new Silent(0);
        Silent oldest = new Silent(0);
        streams.remove(opened);
        Silent second = new Silent(0);
        assertThat(registry.used(UnopenedStreams.NAME)).isEqualTo(2);
        assertThat(oldest.details).isEmpty();

        Silent third = new Silent(0);

        assertThat(oldest.details)
                .containsExactly("This node has reached its limit of 2 streams without a message"
                        + " (limits.unopened-connections), and this stream is the oldest. Send Hello or a keep-alive at"
                        + " once, or raise the limit on all nodes.");
        assertThat(opened.details).isEmpty();
        assertThat(second.details).isEmpty();
        assertThat(third.details).isEmpty();
        assertThat(registry.used(UnopenedStreams.NAME)).isEqualTo(2);
        assertThat(registry.refused(UnopenedStreams.NAME)).isEqualTo(1);
    }

    @Test
    void streamThatIsStillEnding_isNotChosenAgain() {
        List<String> ended = new ArrayList<>();
        for (String name : List.of("first", "second", "third", "fourth")) {
            streams.add(detail -> ended.add(name), 0);
        }

        assertThat(ended).containsExactly("first", "second");
        assertThat(registry.used(UnopenedStreams.NAME)).isEqualTo(2);
    }

    @Test
    void streamWithoutAMessage_isEndedOnce_afterFiveSeconds() {
        Silent first = new Silent(0);
        Silent second = new Silent(1);

        streams.endSilent(FIRST_MESSAGE);
        assertThat(first.details).isEmpty();

        streams.endSilent(FIRST_MESSAGE + 1);
        streams.endSilent(FIRST_MESSAGE + 1);
        assertThat(first.details).singleElement().asString().startsWith("No message arrived within 5 s");
        assertThat(second.details).isEmpty();
        assertThat(registry.refused(UnopenedStreams.NAME)).isEqualTo(1);
    }

    @Test
    void sessionStreams_andKeepAliveStreams_countTogether() {
        try (LeadingGateway leader = new LeadingGateway(
                Configs.of("unopened", Path.of("unused"), 1).counts(new NodeConfig.Counts(10, 10, 2, 1, 1, 20_000)))) {
            SessionService service = leader.gateway.service();
            FakeTransport<KeepAliveAnswer> keepAlive = new FakeTransport<>();
            service.keepAlive(keepAlive);
            FakeClient client = new FakeClient();
            service.connect(client);
            FakeTransport<KeepAliveAnswer> third = new FakeTransport<>();
            StreamObserver<SessionKeepAlive> thirdStream = service.keepAlive(third);

            assertThat(keepAlive.status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(keepAlive.status.getDescription()).contains(UnopenedStreams.NAME);
            assertThat(client.frames).isEmpty();

            service.keepAlive(new FakeTransport<>());
            assertThat(client.frames).singleElement().matches(ServerFrame::hasRefused);
            assertThat(client.frames.get(0).getRefused().getRetry()).isTrue();
            assertThat(client.frames.get(0).getRefused().getDetail()).contains(UnopenedStreams.NAME);

            thirdStream.onCompleted();
            service.connect(new FakeClient());
            assertThat(leader.metrics.refused(UnopenedStreams.NAME))
                    .as("one has ended by itself")
                    .isEqualTo(2);
            assertThat(third.status).isEqualTo(Status.OK);
        }
    }
}
