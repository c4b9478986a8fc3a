// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.client.HoldfastClient;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * JUnit extension with a test cluster for a test class, or for each of its tests.
 *
 * <pre>{@code
 * class BillingTest {
 *     @RegisterExtension
 *     static final HoldfastExtension holdfast = HoldfastExtension.of(HoldfastTestCluster.builder().nodes(3));
 *
 *     @Test
 *     void bills() {
 *         try (HoldfastClient client = holdfast.connect()) { ... }
 *     }
 * }
 * }</pre>
 *
 * <p>In a static field it is one cluster for all tests of the class; in an instance's field, one for each test, which
 * takes a second or two every time. When it ends, the states of the nodes that run are compared: replicas that differ
 * fail the test.
 */
public final class HoldfastExtension
        implements BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback {
    private final HoldfastTestClusterBuilder builder;
    private @Nullable HoldfastTestCluster cluster;
    /** Number of running test classes that share it: one class, and those nested in it. */
    private int classes;

    private HoldfastExtension(HoldfastTestClusterBuilder builder) {
        this.builder = builder;
    }

    /** Returns an extension with a cluster that the builder describes. */
    public static HoldfastExtension of(HoldfastTestClusterBuilder builder) {
        return new HoldfastExtension(builder);
    }

    /**
     * Returns the cluster.
     *
     * @throws IllegalStateException outside a test
     */
    public HoldfastTestCluster cluster() {
        HoldfastTestCluster running = cluster;
        if (running == null) {
            throw new IllegalStateException(
                    "The cluster exists only during a test. Annotate the field with @RegisterExtension.");
        }
        return running;
    }

    /** Returns a new client, like {@link HoldfastTestCluster#connect()}. */
    public HoldfastClient connect() {
        return cluster().connect();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (classes++ == 0) {
            cluster = builder.start();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (--classes == 0) {
            end();
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (classes == 0) {
            cluster = builder.start();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (classes == 0) {
            end();
        }
    }

    private void end() {
        HoldfastTestCluster ending = cluster;
        cluster = null;
        if (ending != null) {
            try (ending) {
                if (ending.hasMajority()) {
                    ending.requireEqualStates();
                }
            }
        }
    }
}
