// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Requests.acquire;
import static io.holdfast.server.fixture.Requests.openDict;
import static io.holdfast.server.fixture.Requests.openLock;
import static io.holdfast.server.fixture.Requests.put;
import static io.holdfast.server.fixture.Requests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rests with a real node, on which a session with bound entries may rest too. */
@Tag("slow")
class SessionRestTest {
    private static int restMillis(RawStream stream, boolean isIdle) {
        stream.send(ClientFrame.newBuilder()
                .setKeepAlive(KeepAlive.newBuilder().setNonce(1).setIdle(isIdle))
                .build());
        return stream.next().getKeepAlive().getRestMillis();
    }

    private static long opened(RawStream stream, Command open) {
        return stream.call(open).getDone().getOpened().getObject();
    }

    @Test
    void lockEndsARest_soItsHolderExpiresBeforeASessionThatRestedEarlier(@TempDir Path folder) {
        Configs configs = Configs.of("rests", folder, 1).leases(Duration.ofMinutes(1), Duration.ofMillis(200));
        try (LocalCluster cluster = new LocalCluster(configs.restWithEntries())) {
            cluster.startAll().awaitReady();
            SessionKey resting;
            long lock;
            try (RawStream holder = RawStream.to(cluster.client("n1"));
                    RawStream bound = RawStream.to(cluster.client("n1"))) {
                holder.open();
                lock = opened(holder, openLock(1, "lock"));
                resting = bound.open().getSession();
                Command.Builder put = put(2, opened(bound, openDict(1, "dict")), text("k"), text("v")).toBuilder();
                put.getDictBuilder().getBindingBuilder().setTag(1);
                assertThat(bound.call(put.build()).hasDone()).isTrue();
                await().until(() -> restMillis(bound, true) > 4_750);
                await().until(() -> restMillis(holder, true) > 4_750);
                assertThat(restMillis(holder, false)).isZero();

                holder.call(acquire(2, lock));
                for (int i = 0; i < 3; i++) {
                    assertThat(restMillis(holder, true)).isZero();
                }
            }
            try (RawStream rival = RawStream.to(cluster.client("n1"));
                    RawStream again = RawStream.to(cluster.client("n1"))) {
                rival.open();
                assertThat(rival.call(acquire(1, lock)).hasDone()).isTrue();
                assertThat(again.resume(resting).getSession()).isEqualTo(resting);
            }
        }
    }
}
