// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.holdfast.chaos.part.Parts;
import io.holdfast.client.HoldfastClient;
import io.holdfast.protocol.Limits;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs each script to its end with the largest values that {@code chaos heap} may choose. */
@Tag("nightly")
@Timeout(600)
class LargestValuesIT {
    @Test
    void everyScript_keepsItsPredictions() {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.builder()
                        .nodes(1)
                        .grace(Duration.ofMillis(500))
                        .start();
                HoldfastClient client = HoldfastClient.connect(cluster.connectString())) {
            Stage stage = new Direct(
                    client, cluster.connectString(), "", Duration.ofSeconds(30), new Random(Long.getLong("seed", 1)));

            assertThat(Parts.instances(Script.class))
                    .allSatisfy(script -> assertThatCode(() -> Trial.run(stage, script, Limits.VALUE_BYTES - 64))
                            .doesNotThrowAnyException());
        }
    }

    private record Direct(HoldfastClient client, String addresses, String prefix, Duration patience, Random random)
            implements Stage {
        @Override
        public long unique() {
            return random.nextLong();
        }

        @Override
        public int choose(int bound) {
            return random.nextInt(bound);
        }

        @Override
        public void pause() {}

        @Override
        public <R> R call(String subject, String name, Supplier<R> call, Long... arguments) {
            return call.get();
        }
    }
}
