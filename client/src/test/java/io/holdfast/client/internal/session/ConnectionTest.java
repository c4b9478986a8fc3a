// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.Welcome;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionTest {
    private final List<Integer> reported = new ArrayList<>();
    private final Connection.Events events = (Connection.Events) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Connection.Events.class}, (proxy, method, arguments) -> {
                if (arguments[1] instanceof Notice notice) {
                    reported.add(notice.getConfirmMillis());
                }
                return null;
            });
    private final Connection connection =
            new Connection(Route.direct("a:1"), null, new ConnectProgress(), null, events, () -> 0);

    private void receiveNotices(int... confirmMillis) {
        for (int millis : confirmMillis) {
            connection.onNext(ServerFrame.newBuilder()
                    .setNotice(Notice.newBuilder().setConfirmMillis(millis))
                    .build());
        }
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
