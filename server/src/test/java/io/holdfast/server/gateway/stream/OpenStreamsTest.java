// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.metrics.LimitMetrics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class OpenStreamsTest {
    private static final long HELLO = TimeUnit.SECONDS.toNanos(UnopenedStreams.FIRST_MESSAGE_SECONDS);

    private final LimitMeters registry = new LimitMeters();
    private final LeadingGateway leader = new LeadingGateway(Configs.of("streams", Path.of("unused"), 1));
    private final List<FakeClient> clients = new ArrayList<>();
    private UnopenedStreams unopened;
    private boolean hasUsers;

    @AfterEach
    void close() {
        leader.close();
    }

    private OpenStreams streams(int connections, int most) {
        LimitMetrics metrics = new LimitMetrics(registry);
        unopened = new UnopenedStreams(most, metrics);
        return new OpenStreams(connections, unopened, () -> hasUsers, metrics);
    }

    private SessionStream connect(OpenStreams streams, long now) {
        FakeClient client = new FakeClient();
        clients.add(client);
        SessionStream stream = leader.connect(client);
        streams.add(stream, now);
        return stream;
    }

    private StreamRefused refusalOf(int client) {
        assertThat(clients.get(client).frames).singleElement().matches(ServerFrame::hasRefused);
        return clients.get(client).frames.get(0).getRefused();
    }

    @Test
    void stream_aboveTheLimit_isRefused_byName() {
        OpenStreams streams = streams(2, 100);
        connect(streams, 0);
        SessionStream second = connect(streams, 0);
        connect(streams, 0);

        assertThat(clients.get(0).frames).isEmpty();
        assertThat(clients.get(1).frames).isEmpty();
        assertThat(refusalOf(2).getRetry()).isTrue();
        assertThat(refusalOf(2).getDetail())
                .isEqualTo("This node has reached its limit of 2 open connections (limits.connections). Close unused"
                        + " clients, or raise the limit on all nodes.");
        assertThat(registry.refused(OpenStreams.NAME)).isEqualTo(1);

        streams.remove(second);
        streams.remove(second); // the end of a refused stream removes it again
        assertThat(registry.used(OpenStreams.NAME)).isEqualTo(2);
    }

    @Test
    void streamAboveTheLimit_isForAUserWithinItsShare() {
        hasUsers = true;
        OpenStreams streams = streams(1, 100);
        SessionStream first = connect(streams, 0);
        SessionStream second = connect(streams, 0);
        assertThat(streams.loggedIn(first, 1)).isNull();

        assertThat(streams.loggedIn(second, 1)).contains(OpenStreams.NAME);
        assertThat(streams.loggedIn(second, 2)).isNull();
        connect(streams, 0);
        assertThat(refusalOf(2).getDetail()).contains(OpenStreams.NAME);
        streams.remove(first);
        assertThat(streams.loggedIn(connect(streams, 0), 1)).isNull();
    }

    @Test
    void streamsWithoutHello_aboveTheLimit_theOldestIsEnded() {
        OpenStreams streams = streams(100, 2);
        connect(streams, 1);
        SessionStream greeted = connect(streams, 2);
        unopened.remove(greeted);
        connect(streams, 3);
        assertThat(registry.used(UnopenedStreams.NAME)).isEqualTo(2);

        connect(streams, 4);

        assertThat(refusalOf(0).getDetail()).contains("limits.unopened-connections");
        assertThat(refusalOf(0).getRetry()).isTrue();
        assertThat(clients.subList(1, 4)).allMatch(client -> client.frames.isEmpty());
        assertThat(registry.refused(UnopenedStreams.NAME)).isEqualTo(1);
    }

    @Test
    void streamWithoutHello_isEnded_afterFiveSeconds() {
        OpenStreams streams = streams(100, 100);
        SessionStream silent = connect(streams, 0);
        unopened.remove(connect(streams, 0));
        connect(streams, 1);

        unopened.endSilent(HELLO);
        assertThat(clients).allMatch(client -> client.frames.isEmpty());

        unopened.endSilent(HELLO + 1);
        assertThat(refusalOf(0).getDetail())
                .isEqualTo("No message arrived within 5 s after the start of the stream. Open another stream, and"
                        + " send Hello or a"
                        + " keep-alive at once.");
        assertThat(silent.isClosed()).isTrue();
        assertThat(clients.subList(1, 3)).allMatch(client -> client.frames.isEmpty());
    }

    @Test
    void refusedStreams_areAllEnded_withOneLogLineForEachReason() {
        OpenStreams streams = streams(100, 100);
        List<SessionStream> refused =
                List.of(connect(streams, 0), connect(streams, 0), connect(streams, 1), connect(streams, 1));
        Logger logger = (Logger) LoggerFactory.getLogger(SessionStream.class);
        Level before = logger.getLevel();
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            unopened.endSilent(HELLO + 1);
            refused.get(2).refuse("another reason", false);
            refused.get(3).refuse("another reason", false);
        } finally {
            logger.setLevel(before);
            logger.detachAppender(lines);
        }

        assertThat(refused).allMatch(SessionStream::isClosed);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("stream refused session=null reason=No message arrived"),
                        line -> assertThat(line).isEqualTo("stream refused session=null reason=another reason"));
    }
}
