// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.holdfast.server.fixture.FakeNames;
import io.holdfast.server.fixture.LogCapture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OwnNamesTest {
    private static final Endpoint LITERAL = new Endpoint("127.0.0.1", 4501);
    private static final MemberConfig NODE =
            new MemberConfig("n1", LITERAL, new Endpoint("own", 4601), LITERAL, Path.of("n1"));

    private final FakeNames names = new FakeNames();
    private final LogCapture log = new LogCapture(OwnNames.class.getName(), Level.INFO);

    @AfterEach
    void close() {
        log.close();
    }

    private void awaitLog(String text) {
        eventually("the log has: " + text, FakeNames.PATIENCE, () -> log.text().contains(text));
    }

    @Test
    void node_waitsWhileItsNameIsUnknownOrHasAnotherMachine_andSaysSo() throws Exception {
        FutureTask<Void> wait = new FutureTask<>(() -> {
            OwnNames.await(NODE, names.addresses, OwnNames.PATIENCE);
            return null;
        });
        new Thread(wait).start();

        awaitLog("waiting for the host name of this node key=nodes.n1.raft");
        names.publish("own", "192.0.2.1");
        awaitLog("'own' resolves to 192.0.2.1, which is not an address of this machine");
        assertThat(wait).isNotDone();

        names.publish("own", "127.0.0.1");
        wait.get();
        assertThat(log.text()).containsOnlyOnce("cannot be resolved").contains("host name of this node resolved");
    }

    @Test
    void wait_endsWithTheCause() {
        assertThatThrownBy(() -> OwnNames.await(NODE, names.addresses, Duration.ZERO))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("nodes.n1.raft: the host 'own' cannot be resolved to an address (own: ");
    }
}
