// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.holdfast.server.fixture.FakeNames;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class HostAddressesTest {
    private static final long PATIENCE = FakeNames.PATIENCE.toMillis();
    private static final InetAddress FIRST = InetAddresses.forString("127.0.0.1");
    private static final InetAddress SECOND = InetAddresses.forString("127.0.0.2");

    private final FakeNames service = new FakeNames();
    private final HostAddresses names = service.addresses;

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void name_isFollowed_fromUnknownToEachNewAddress() throws IOException {
        assertThatThrownBy(() -> names.await("a", PATIENCE)).hasMessage("a: no such name");

        service.publish("a", "127.0.0.1");
        service.awaitLookUp("a");
        assertThat(names.await("a", 0)).containsExactly(FIRST);

        service.publish("a", "127.0.0.2");
        service.awaitLookUp("a");
        assertThat(names.await("a", 0)).containsExactly(SECOND);
    }

    @Test
    void lastAddresses_stay_whileLookUpsFailOrHang() throws IOException {
        service.publish("a", "127.0.0.1");
        names.await("a", PATIENCE);

        service.publish("a");
        service.awaitLookUp("a");
        assertThat(names.await("a", 0)).containsExactly(FIRST);
        assertThat(names.problem("a")).hasValue("a: no such name");

        service.hang("a");
        assertThat(names.await("a", 0)).containsExactly(FIRST);
    }

    @Test
    void hungLookUp_delaysNoCaller_andNoOtherName_andTakesOneThread() throws IOException {
        service.hang("hung");
        service.publish("b", "127.0.0.2");

        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> names.await("hung", 1)).hasMessage("hung: the name service does not answer");
        }

        assertThat(names.await("b", PATIENCE)).containsExactly(SECOND);
        assertThat(threads("hung")).isOne();
    }

    @Test
    void thread_runsForAListener_andEndsWithoutOne() {
        AtomicInteger results = new AtomicInteger();
        HostAddresses.Listener listener = found -> results.incrementAndGet();
        service.publish("watched", "127.0.0.1");

        names.watch("watched", listener);
        eventually("the look-ups continue", FakeNames.PATIENCE, () -> results.get() > 25);
        names.unwatch(listener);

        eventually("the thread ends", FakeNames.PATIENCE, () -> threads("watched") == 0);
        assertThat(names.known("watched")).containsExactly(FIRST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1", "[::1]"})
    void ipAddress_needsNoLookUp(String host) throws IOException {
        assertThat(names.await(host, 0)).singleElement().matches(InetAddress::isLoopbackAddress);
        assertThat(threads(host)).isZero();
    }

    private static long threads(String host) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("names-" + host))
                .count();
    }
}
