// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Builder for a test cluster.
 *
 * <pre>{@code
 * HoldfastTestCluster cluster = HoldfastTestCluster.builder()
 *         .nodes(3)
 *         .ttl(Duration.ofSeconds(2))
 *         .grace(Duration.ofMillis(500))
 *         .start();
 * }</pre>
 *
 * <p>Not thread-safe.
 */
public final class HoldfastTestClusterBuilder {
    private static final Duration LEAST_TTL = Duration.ofSeconds(1);
    private static final Duration LEAST_GRACE = Duration.ofMillis(100);
    /** Maximum of all durations, as in the configuration of a real cluster. */
    private static final Duration LONGEST = Duration.ofHours(24);

    private int nodes = 1;
    private Duration ttl = Duration.ofSeconds(30);
    private Duration grace = Duration.ofSeconds(10);
    private @Nullable Path folder;
    private boolean isSecure;

    HoldfastTestClusterBuilder() {}

    /**
     * Sets the number of nodes. One is fast to start; three survive the loss of one. Default: one.
     *
     * @throws IllegalArgumentException if it is neither one nor three
     */
    public HoldfastTestClusterBuilder nodes(int count) {
        if (count != 1 && count != 3) {
            throw new IllegalArgumentException("A test cluster has one node or three, not " + count);
        }
        this.nodes = count;
        return this;
    }

    /**
     * Sets the TTL: how long a session continues without a keep-alive, and so how long others wait for the locks of a
     * frozen client. It applies to clients without their own TTL, such as those of {@link
     * HoldfastTestCluster#connect()}.
     *
     * <p>The default is 30 s, while a real cluster has 10 s, because build machines are often busy and a pause must not
     * end a test's sessions.
     *
     * @param timeToLive a second to 24 hours, and longer than the grace period
     * @throws IllegalArgumentException if it is outside this range
     */
    public HoldfastTestClusterBuilder ttl(Duration timeToLive) {
        this.ttl = within(LEAST_TTL, timeToLive, "ttl");
        return this;
    }

    /**
     * Sets the grace period: how long a session continues after its connection has closed, and so how long others wait
     * for the locks of a killed client. The default is 10 s, while a real cluster has 2 s, for the same reason as for
     * the TTL.
     *
     * @param time 100 ms to 24 hours, and shorter than the TTL
     * @throws IllegalArgumentException if it is outside this range
     */
    public HoldfastTestClusterBuilder grace(Duration time) {
        this.grace = within(LEAST_GRACE, time, "grace");
        return this;
    }

    /**
     * Sets the folder for the nodes' data, which is kept. By default it is a temporary folder, which is removed when
     * the cluster is closed.
     *
     * @param path an empty folder, or one to be created
     */
    public HoldfastTestClusterBuilder folder(Path path) {
        this.folder = path;
        return this;
    }

    /**
     * Sets whether all ports use TLS, and the cluster needs authentication. The clients of {@link
     * HoldfastTestCluster#connect()} are then the user {@code app}, which has all rights to all objects. The folder
     * {@code tls} in {@link HoldfastTestCluster#folder()} has the files for other clients: {@code ca.pem}, and {@code
     * client-root.pem} and {@code client-root.key} for the administrator. Default: false.
     */
    public HoldfastTestClusterBuilder secure(boolean secure) {
        this.isSecure = secure;
        return this;
    }

    /**
     * Starts the cluster, and waits until it serves.
     *
     * @throws IllegalArgumentException if the grace period is not shorter than the TTL
     * @throws TestClusterException if it does not start; the message says why
     */
    public HoldfastTestCluster start() {
        if (grace.compareTo(ttl) >= 0) {
            throw new IllegalArgumentException("The grace, " + grace + ", must be shorter than the ttl, " + ttl);
        }
        return HoldfastTestCluster.start(nodes, ttl, grace, folder, isSecure);
    }

    private static Duration within(Duration least, Duration given, String what) {
        if (given.compareTo(least) < 0 || given.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException(
                    "The " + what + " must be between " + least + " and " + LONGEST + ": " + given);
        }
        return given;
    }
}
