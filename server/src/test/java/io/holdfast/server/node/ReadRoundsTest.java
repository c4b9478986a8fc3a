// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests linearizable reads that need no log entry, on three nodes. */
@Timeout(120)
@Tag("slow")
class ReadRoundsTest {
    private static final int READS = 500;

    @TempDir
    private Path folder;

    @Test
    void reads_needNoEntries_andKeepTheirOrder() {
        try (LocalCluster cluster =
                new LocalCluster(Configs.of("rounds", folder, 3)).startAll().awaitReady()) {
            String leader = cluster.leader();
            try (RawStream stream = RawStream.to(cluster.client(leader))) {
                stream.open();
                long dict = stream.call(Requests.openDict(1, "dict"))
                        .getDone()
                        .getOpened()
                        .getObject();

                long before = cluster.status(leader).getAppliedIndex();
                for (int id = 1; id <= READS; id++) {
                    stream.send(Requests.request(Requests.size(id, dict)));
                    assertThat(stream.answer(id).hasDict()).isTrue();
                }
                assertThat(cluster.status(leader).getAppliedIndex() - before)
                        .as("entries: one pulse per second")
                        .isLessThan(READS / 4);

                requireOrder(stream, dict);
            }
        }
    }

    /** Sends a command right after each read. The read must not include it. */
    private static void requireOrder(RawStream stream, long dict) {
        for (int size = 0; size < 100; size++) {
            stream.send(Requests.request(Requests.size(1, dict)));
            stream.send(Requests.put(size + 2, dict, Requests.integer(size), Requests.integer(0)));
            assertThat(stream.answer(1).getDict().getSize()).isEqualTo(size);
            assertThat(stream.outcome(size + 2).hasDone()).isTrue();
        }
    }
}
