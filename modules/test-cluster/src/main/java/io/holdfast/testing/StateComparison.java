// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.protocol.v1.StateHash;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Requests the hashes of the nodes' states from their Admin services. */
final class StateComparison implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ClusterConnection admin;

    /** @param admin is closed with this comparison */
    StateComparison(ClusterConnection admin) {
        this.admin = admin;
    }

    /** Returns the common hash of these nodes at one log index. */
    String requireEqual(List<String> nodes) {
        Map<String, String> hashes;
        try {
            hashes = ask(nodes);
        } catch (CommandFailedException e) {
            throw new TestClusterException("A node cannot compute the hash of its state: " + e.getMessage(), e);
        }
        if (hashes.values().stream().distinct().count() != 1) {
            throw new AssertionError("The nodes' states differ: " + hashes);
        }
        return hashes.values().iterator().next();
    }

    private Map<String, String> ask(List<String> nodes) {
        StateHashTicket ticket = admin.ticket(PATIENCE);
        Map<String, String> hashes = new LinkedHashMap<>();
        for (String node : nodes) {
            StateHash hash = admin.member(node).call(PATIENCE, member -> member.getStateHash(ticket));
            hashes.put(node, HexFormat.of().formatHex(hash.getSha256().toByteArray()));
        }
        return hashes;
    }

    @Override
    public void close() {
        admin.close();
    }
}
