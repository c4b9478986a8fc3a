// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class TrainingLoadTest {
    @RegisterExtension
    final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(1).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    @Test
    void withoutTime_eachClientStillSendsABurst() throws Exception {
        TrainingLoad.run(holdfast.cluster().connectString(), Duration.ZERO);

        HoldfastClient client = holdfast.connect();
        assertThat(client.dict("dict").size()).isBetween(3 * 256 + 4, 4 * 257); // random keys may repeat
        assertThat(client.queue("queue").size()).isZero();
    }

    @Test
    void failedCalls_endTheLoadWithoutAnException() throws Exception {
        HoldfastClient client = holdfast.connect();
        client.lock("queue").acquire().close(); // the name now has another kind

        TrainingLoad.run(holdfast.cluster().connectString(), Duration.ofHours(1));

        assertThat(client.dict("dict").size()).isZero();
    }
}
