// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SubnetsTest {
    @Test
    void subnet_ofAnInterface_isSkipped() throws IOException {
        assertThat(Subnets.free(List.of("127.0.0.1"), 1_099)).isEqualTo("10.213.199.");
        assertThat(Subnets.free(List.of("10.213.199.2", "10.213.100.1"), 1_099)).isEqualTo("10.213.101.");
    }

    @Test
    void free_ifAllAreInUse_namesTheRemedy() {
        List<String> all =
                IntStream.range(100, 200).mapToObj(i -> "10.213." + i + ".1").toList();

        assertThatIOException().isThrownBy(() -> Subnets.free(all, 7)).withMessageContaining("ip netns del");
    }
}
