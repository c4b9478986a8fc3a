// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RefusedStreamTest {
    @Test
    void client_returnsToTheLeaderFirst_thatHasEndedItsStream() throws InterruptedException {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = cluster.client().connect()) {
            cluster.refuseHellos(1, "only for a client that goes on to the next node", false);
            cluster.refuseHellos(2, "only for a client that goes on to the next node", false);
            var hold = client.lock("lock").acquire();

            for (int i = 0; i < 3; i++) {
                int hellos = cluster.hellos();
                cluster.refuseStreams();
                cluster.await(() -> cluster.hellos() > hellos);
                assertThat(client.lock("other " + i).tryLock()).isTrue();
            }

            assertThat(cluster.isLocked("lock")).isTrue();
            hold.close();
        }
    }
}
