// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionTest {
    private final List<Integer> reported = new ArrayList<>();
    private final List<Status> ends = new ArrayList<>();
    private final Channels channels = (Channels) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Channels.class}, InvocationHandler::invokeDefault);
    private final Connection.Events events = (Connection.Events) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Connection.Events.class}, (proxy, method, arguments) -> {
                if (arguments[1] instanceof Notice notice) {
                    reported.add(notice.getConfirmMillis());
                } else if (arguments[1] instanceof Results) {
                    throw new OutOfMemoryError("planted");
                } else if (arguments[1] instanceof Status status) {
                    ends.add(status);
                }
                return null;
            });
    private final Connection connection =
            new Connection(Route.direct("a:1"), channels, new ConnectProgress(), null, events, () -> 0);

    private void receiveNotices(int... confirmMillis) {
        for (int millis : confirmMillis) {
            connection.onNext(ServerFrame.newBuilder()
                    .setNotice(Notice.newBuilder().setConfirmMillis(millis))
                    .build());
        }
    }

    /** Returns the former connection of a client, after a late answer to a keep-alive. */
    private FormerConnection answeredLate() {
        FormerConnection former = new FormerConnection();
        former.keep(connection, true);
        connection.onNext(ServerFrame.newBuilder()
                .setKeepAlive(KeepAliveAnswer.getDefaultInstance())
                .build());
        return former;
    }

    @Test
    void deferredFrames_haveOnlyTheLastNotice_whichIsNoAnswer() {
        connection.keepFrames();
        receiveNotices(100, 200);
        assertThat(reported).isEmpty();
        assertThat(connection.hasKeptAnswer()).isFalse();

        connection.releaseFrames();
        receiveNotices(300);

        assertThat(reported).containsExactly(200, 300);
    }

    @Test
    void errorInADeferredFrame_endsTheConnection() {
        connection.keepFrames();
        connection.onNext(ServerFrame.newBuilder()
                .setResults(Results.getDefaultInstance())
                .build());

        connection.releaseFrames();

        assertThat(ends).singleElement().extracting(Status::getCause).isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void formerConnection_makesRoom_onlyWithoutAnAnswer() {
        FormerConnection former = answeredLate();
        former.attemptFailed(connection);
        assertThat(former.silent()).isSameAs(connection);

        connection.onNext(ServerFrame.newBuilder()
                .setRefused(StreamRefused.getDefaultInstance())
                .build());
        former.attemptFailed(connection);

        assertThat(former.silent()).isNull();
    }

    @Test
    void formerConnectionThroughARelay_outlastsARefusedDirectAttempt() {
        FormerConnection former = new FormerConnection();
        Route relayed = Route.direct("balancer:1").onTo("a:1");
        former.keep(new Connection(relayed, channels, new ConnectProgress(), null, events, () -> 0), true);

        former.attemptFailed(connection);

        assertThat(former.silent()).isNotNull();
    }

    @Test
    void repeatedNotice_isDropped_onlyAfterWelcome() {
        receiveNotices(100, 100);
        assertThat(reported).containsExactly(100, 100);
        reported.clear();

        connection.onNext(ServerFrame.newBuilder()
                .setWelcome(Welcome.getDefaultInstance())
                .build());
        receiveNotices(100, 100, 200, 200, 100);

        assertThat(reported).containsExactly(100, 200, 100);
    }
}
