// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.server.node.Polling;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** The secure cluster of all tests in this JVM. */
final class Cluster {
    static final HoldfastTestCluster NODES =
            HoldfastTestCluster.builder().nodes(3).secure(true).start();
    static final HoldfastClient CLIENT = NODES.connect();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(NODES::close));
    }

    private Cluster() {}

    static String name() {
        return UUID.randomUUID().toString();
    }

    static void await(BooleanSupplier condition) throws InterruptedException {
        assertThat(Polling.within(Duration.ofMinutes(1), condition::getAsBoolean))
                .isTrue();
    }
}
