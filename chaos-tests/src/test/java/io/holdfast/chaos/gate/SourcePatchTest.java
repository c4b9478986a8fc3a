// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourcePatchTest {
    @Test
    void patch_findsAMovedClass_andIgnoresWhiteSpace() throws IOException {
        assertThat(SourcePatch.apply(List.of(SourcePatch.inServer("old/Node.java", "class\nNode i", "class Bug i")))
                        .get("io/holdfast/server/node/Node.java"))
                .contains("class Bug implements");
    }

    @ParameterizedTest
    @CsvSource({
        "Missing.java, class, bug, needs one Missing.java",
        "Node.java, no such text, bug, not 0 times",
        "Node.java, import, bug, must contain this text once",
        "Node.java, class Node i, class  Node i, changes nothing"
    })
    void patch_withoutOneEffect_isRefused(String file, String text, String instead, String message) {
        assertThatIOException()
                .isThrownBy(() -> SourcePatch.apply(List.of(SourcePatch.inServer(file, text, instead))))
                .withMessageContaining(message);
    }
}
