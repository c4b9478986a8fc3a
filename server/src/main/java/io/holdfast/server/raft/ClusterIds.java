// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;

/**
 * Ids of clusters. The id distinguishes a cluster from all others, even from a new cluster at the same addresses.
 *
 * <p>The id is a hash of the incarnations of the nodes that form the cluster, so each of these nodes computes the same
 * id. Nodes that join later receive it from the others. The id is empty if the data folders contain none.
 */
public final class ClusterIds {
    private static final int BYTES = 8;

    private ClusterIds() {}

    /** Returns the id of the cluster that these peers form. The order of the peers does not matter. */
    public static String formedBy(Collection<String> peers) {
        byte[] hash = sha256(String.join(",", new TreeSet<>(peers)));
        return HexFormat.of().formatHex(hash, 0, BYTES);
    }

    /**
     * Returns the Raft group of a cluster. Ratis refuses messages of other groups, so a node never votes for a leader
     * of another cluster, follows it, or installs its snapshots.
     *
     * @param name the name in the configuration
     * @param id the id of the cluster; empty if it has none
     */
    public static RaftGroupId group(String name, String id) {
        String text = "holdfast/" + name + (id.isEmpty() ? "" : "/" + id);
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
