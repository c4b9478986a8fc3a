// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import io.holdfast.server.config.HostAddresses;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the addresses of the other nodes current, so that an election needs no look-up, and logs their changes. Safe
 * for any thread.
 */
final class PeerNames {
    private static final Logger LOG = LoggerFactory.getLogger(PeerNames.class);

    private final HostAddresses names;
    private final Map<String, State> logged = new HashMap<>();

    private record State(List<String> addresses, boolean fails) {}

    PeerNames(HostAddresses names) {
        this.names = names;
    }

    /** Marks these hosts as in use, and logs their changes since the last call. Never waits for a look-up. */
    synchronized void follow(Set<String> hosts) {
        logged.keySet().retainAll(hosts);
        hosts.forEach(this::follow);
    }

    private void follow(String host) {
        Optional<String> problem = names.problem(host);
        List<String> addresses = names.known(host).stream()
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
        State now = new State(addresses, problem.isPresent());
        State before = logged.put(host, now);
        if (now.equals(before)) {
            return;
        }
        if (now.fails() && addresses.isEmpty()) {
            LOG.warn("waiting for the host name of another node host={} cause={}", host, problem.orElseThrow());
        } else if (now.fails()) {
            LOG.warn(
                    "host name not resolved; using its last addresses host={} addresses={} cause={}",
                    host,
                    addresses,
                    problem.orElseThrow());
        } else if (before != null && (before.fails() || !before.addresses().isEmpty())) {
            LOG.info("host name resolved host={} addresses={} before={}", host, addresses, before.addresses());
        }
    }
}
