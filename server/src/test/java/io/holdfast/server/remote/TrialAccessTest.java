// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.fixture.SecureNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialAccessTest {
    @Test
    void changesThatHaveTakenEffect_canBeRepeated(@TempDir Path folder) throws Exception {
        try (SecureNode node = new SecureNode(folder, configs -> {})) {
            TrialAccess.enable(node.root);
            TrialAccess.enable(node.root);

            assertThat(node.http(node.login("app"), "GET", "/api/v1/access")).startsWith("403");
        }
    }
}
