// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.StateHash;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares the hashes of several nodes after one entry. Until a cluster is migrated to version 5, equal states may have
 * different rows, so their comparable hashes decide.
 *
 * @param version the cluster version, at that entry or later
 */
record HashComparison(Collection<StateHash> hashes, int version) {

    /** Returns whether the comparable hashes decide, because the rows differ and all nodes have sent one. */
    boolean usesComparable() {
        return differ(StateHash::getSha256)
                && hashes.stream().noneMatch(hash -> hash.getComparableSha256().isEmpty());
    }

    /** Returns why the states are not known to be equal; empty if they are equal. */
    Optional<String> problem() {
        if (!differ(usesComparable() ? StateHash::getComparableSha256 : StateHash::getSha256)) {
            return Optional.empty();
        }
        return Optional.of(
                version >= ClusterVersions.EQUAL_REPLICAS || differ(StateHash::getComparableSha256)
                        ? "the states of the nodes differ; this is a bug, so keep the data folders and report it"
                        : "the hashes differ, which they may after an upgrade from the first release; nodes of an"
                                + " earlier release cannot tell, so upgrade all nodes and compare again");
    }

    private boolean differ(Function<StateHash, ByteString> digest) {
        return hashes.stream()
                        .map(digest)
                        .filter(bytes -> !bytes.isEmpty())
                        .distinct()
                        .count()
                > 1;
    }
}
