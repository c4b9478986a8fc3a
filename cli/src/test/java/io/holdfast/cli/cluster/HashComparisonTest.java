// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.StateHash;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HashComparisonTest {
    /** Each node is a letter for its hash, and another one for its comparable hash if it sends one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a a a    | 5 | equal
            a a b    | 5 | this is a bug
            ax ax bx | 5 | equal
            ax bx cx | 4 | equal
            ax ax by | 4 | this is a bug
            ax a a   | 4 | equal
            ax bx a  | 4 | upgrade all nodes
            a a b    | 4 | upgrade all nodes
            ax by a  | 4 | this is a bug
            """)
    void verdict_callsOnlyUnexplainedDifferencesABug(String nodes, int version, String verdict) {
        List<StateHash> hashes = Stream.of(nodes.split(" "))
                .map(node -> StateHash.newBuilder()
                        .setSha256(ByteString.copyFromUtf8(node.substring(0, 1)))
                        .setComparableSha256(ByteString.copyFromUtf8(node.substring(1)))
                        .build())
                .toList();

        assertThat(new HashComparison(hashes, version).problem().orElse("equal"))
                .contains(verdict);
    }
}
