// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.gateway.connection.ConnectionReserve;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Computes the number of file descriptors that client connections may use. */
final class FileDescriptors {
    private static final Logger LOG = LoggerFactory.getLogger(FileDescriptors.class);
    /** Number of file descriptors for the log, the store (512 files), other nodes and the JVM. */
    private static final int RESERVED = 1_024;
    /** Minimum number of file descriptors for clients, even if the process has fewer. */
    private static final int LEAST = 64;

    private FileDescriptors() {}

    /** Returns the configured number of connections, or fewer if there are not enough file descriptors. */
    static int connections(int configured) {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? connections(configured, system.getMaxFileDescriptorCount())
                : configured;
    }

    /** Returns the number of further connections for the shares of users, as far as there are file descriptors. */
    static int reserve(int connections) {
        long descriptors = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        long wanted = Math.max(ConnectionReserve.CONNECTIONS_OF_A_CLIENT, UserShares.reserve(connections));
        return (int) Math.max(0, Math.min(wanted, descriptors - RESERVED - connections));
    }

    static int connections(int configured, long descriptors) {
        long left = Math.max(LEAST, descriptors - RESERVED);
        if (left >= configured) {
            return configured;
        }
        LOG.warn(
                "too few file descriptors for limits.connections limit={} descriptors={} connections={}: raise ulimit"
                        + " -n to {} or lower the limit",
                configured,
                descriptors,
                left,
                configured + (long) RESERVED);
        return (int) left;
    }
}
