// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DeleteObject;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the size of a data folder after large values were written and deleted. */
@Tag("long")
class DiskSpaceIT {
    private static final long SEED = 20261226;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int VALUES = 100;
    private static final int VALUE_BYTES = 1_000_000;
    /** The kept segments and the open one. */
    private static final long LOG_BYTES = 49L << 20;

    @TempDir
    private Path folder;

    @Test
    void log_isBoundedInBytes_andALowDiskGetsTheSpaceOfADeletedObjectBack() {
        Configs configs = Configs.of("space", folder, 1);
        Path data = configs.member("n1").data();
        try (LocalCluster cluster = new LocalCluster(configs).startAll().awaitReady()) {
            fill(cluster);
            cluster.admin("n1").takeSnapshot(TakeSnapshotRequest.getDefaultInstance());
            eventually("the log is purged", PATIENCE, () -> logBytes(data) < LOG_BYTES);
            assertThat(FileTrees.bytes(data)).isGreaterThan((long) VALUES * VALUE_BYTES);

            cluster.stop("n1");
            configs.diskLow();
            cluster.start("n1");
            try (RawStream stream = RawStream.to(cluster.client(cluster.leader()))) {
                stream.open();
                long dict = stream.call(Requests.openDict(1, "large"))
                        .getDone()
                        .getOpened()
                        .getObject();
                assertThat(stream.call(Requests.openDict(2, "new")).getRefused().getBound())
                        .isEqualTo("disk.low");
                Value value = Requests.binary(new byte[VALUE_BYTES]);
                assertThat(stream.call(Requests.put(3, dict, Requests.integer(0), value))
                                .hasDone())
                        .isTrue();
                assertThat(stream.call(Requests.put(4, dict, Requests.integer(VALUES), value))
                                .getRefused()
                                .getBound())
                        .isEqualTo("disk.low");
                Command delete = Command.newBuilder()
                        .setSequence(5)
                        .setDelete(DeleteObject.newBuilder().setName("large"))
                        .build();
                assertThat(stream.call(delete).hasDone()).isTrue();
            }

            long rest = 3L * VALUE_BYTES; // the session keeps the replaced value as an outcome until it expires
            eventually("the values are gone", PATIENCE, () -> FileTrees.bytes(data) < logBytes(data) + rest);
            assertThat(cluster.fatalErrors()).isEmpty();
        }
    }

    private static void fill(LocalCluster cluster) {
        Random random = new Random(SEED);
        byte[] bytes = new byte[VALUE_BYTES];
        try (RawStream stream = RawStream.to(cluster.client("n1"))) {
            stream.open();
            Outcome opened = stream.call(Requests.openDict(1, "large"));
            long dict = opened.getDone().getOpened().getObject();
            for (int i = 0; i < VALUES; i++) {
                random.nextBytes(bytes);
                stream.call(Requests.put(2L + i, dict, Requests.integer(i), Requests.binary(bytes)));
            }
        }
    }

    private static long logBytes(Path data) throws IOException {
        try (Stream<Path> groups = Files.list(data.resolve("raft"))) {
            return FileTrees.bytes(groups.findFirst().orElseThrow().resolve("current"));
        }
    }
}
