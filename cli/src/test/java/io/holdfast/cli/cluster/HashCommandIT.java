// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.cli.HoldfastCommand;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class HashCommandIT {
    @Test
    void hash_whileAMemberStarts_waitsForIt() throws Exception {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.start(3)) {
            int follower = cluster.leader() == 1 ? 2 : 1;
            cluster.stopNode(follower);
            StringWriter out = new StringWriter();
            StringWriter errors = new StringWriter();
            FutureTask<Integer> hash = new FutureTask<>(() -> HoldfastCommand.commandLine()
                    .setOut(new PrintWriter(out, true))
                    .setErr(new PrintWriter(errors, true))
                    .execute("hash", "--endpoints", cluster.connectString()));
            new Thread(hash).start();
            await().atMost(Duration.ofMinutes(1)).until(() -> !errors.toString().isEmpty());

            cluster.restartNode(follower);

            assertThat(hash.get()).as("%s", errors).isZero();
            assertThat(out.toString()).contains("n1", "n2", "n3");
        }
    }
}
