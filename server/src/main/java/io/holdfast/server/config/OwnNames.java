// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits before the start of a node until the host names that it listens on resolve to this machine. A name service
 * often learns the address of a new machine after the node has started, and returns none or the old one until then.
 */
public final class OwnNames {
    /** Maximum wait. A name with a typing error must end as an error. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(OwnNames.class);
    private static final long LOOK_UP_MILLIS = 2_000;
    private static final long POLL_MILLIS = 100;

    private OwnNames() {}

    /**
     * Waits for all names of a node, and logs each new reason for the wait.
     *
     * @throws ConfigException if a name is not right in time
     */
    public static void await(MemberConfig node, HostAddresses names, Duration patience) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        await("nodes." + node.name() + ".client", node.client().host(), names, deadline);
        await("nodes." + node.name() + ".raft", node.raft().host(), names, deadline);
        await("nodes." + node.name() + ".http", node.http().host(), names, deadline);
    }

    private static void await(String key, String host, HostAddresses names, long deadline) throws InterruptedException {
        Optional<String> logged = Optional.empty();
        for (Optional<String> problem = problem(host, names); problem.isPresent(); problem = problem(host, names)) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            if (left.isNegative()) {
                throw new ConfigException(key + ": " + problem.get() + "; correct the name, or check the name service");
            }
            if (!problem.equals(logged)) {
                LOG.warn(
                        "waiting for the host name of this node key={} seconds={}: {}",
                        key,
                        left.toSeconds(),
                        problem.get());
                logged = problem;
            }
            Thread.sleep(POLL_MILLIS);
        }
        if (logged.isPresent()) {
            LOG.info("host name of this node resolved key={} host={}", key, host);
        }
    }

    private static Optional<String> problem(String host, HostAddresses names) {
        if (HostAddresses.isLiteral(host)) {
            return Optional.empty(); // no wait changes it
        }
        InetAddress address;
        try {
            address = names.await(host, LOOK_UP_MILLIS).get(0);
        } catch (UnknownHostException e) {
            return Optional.of("the host '" + host + "' cannot be resolved to an address (" + e.getMessage() + ")");
        }
        try {
            new ServerSocket(0, 1, address).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the host '" + host + "' resolves to " + address.getHostAddress()
                    + ", which is not an address of this machine (" + e.getMessage() + ")");
        }
    }
}
