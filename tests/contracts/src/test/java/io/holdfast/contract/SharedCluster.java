// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract;

import io.holdfast.client.HoldfastClient;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A cluster of three nodes, with two clients, that all contract tests of a run share, because it takes seconds to
 * start. Tests use different names for their objects. After all tests, the states of its nodes must be equal.
 * With {@code -Dsecure=true}, it uses TLS and authentication.
 */
public final class SharedCluster implements BeforeAllCallback {
    private static final AtomicInteger NAMES = new AtomicInteger();

    /** TTL of the sessions, which must survive the pauses of a busy build machine. */
    private static final Duration TTL = Duration.ofSeconds(40);

    private static final Duration GRACE = Duration.ofSeconds(20);

    private Running running;

    /** The cluster and its clients, which JUnit closes after all classes. */
    private record Running(HoldfastTestCluster cluster, HoldfastClient client, HoldfastClient other)
            implements AutoCloseable {
        static Running start() {
            HoldfastTestCluster cluster = HoldfastTestCluster.builder()
                    .nodes(3)
                    .secure(Boolean.getBoolean("secure"))
                    .ttl(TTL)
                    .grace(GRACE)
                    .start();
            return new Running(
                    cluster,
                    cluster.connect(builder -> builder.clientName("one")),
                    cluster.connect(builder -> builder.clientName("other")));
        }

        @Override
        public void close() {
            try (cluster) {
                cluster.requireEqualStates();
            }
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        running = context.getRoot()
                .getStore(Namespace.create(SharedCluster.class))
                .computeIfAbsent(SharedCluster.class, key -> Running.start(), Running.class);
    }

    public HoldfastTestCluster cluster() {
        return running.cluster();
    }

    /** Returns a client. Tests must not close it or end its session. */
    public HoldfastClient client() {
        return running.client();
    }

    /** Returns another client, with the same rules. */
    public HoldfastClient other() {
        return running.other();
    }

    /** Returns a name that no other test uses. */
    public String name() {
        return "object-" + NAMES.incrementAndGet();
    }
}
