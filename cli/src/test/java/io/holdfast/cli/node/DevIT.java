// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.client.HoldfastClient;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // an interrupt does not end a read of a pipe
@Tag("long")
class DevIT {
    private Process process;

    @AfterEach
    void endProcess() {
        process.destroyForcibly();
    }

    @Test
    void node_servesAtItsPrintedAddresses_andLeavesNothing(@TempDir Path folder) throws Exception {
        process = new ProcessBuilder(
                        NodeLaunch.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        "-DforkNumber=" + Integer.getInteger("forkNumber", 1),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.holdfast.cli.Main",
                        "dev",
                        "--port=0",
                        "--output=json")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        JsonNode printed = new ObjectMapper().readTree(process.inputReader().readLine());
        Path data = Path.of(printed.get("data").asText());

        try (HoldfastClient client =
                HoldfastClient.connect(printed.at("/endpoints/0").asText())) {
            client.event("a\u009b").set();
        }
        try (InputStream page = URI.create(printed.get("console").asText() + "/api/v1/objects")
                .toURL()
                .openStream()) {
            assertThat(page).asString(UTF_8).contains("\"a\\u009B\"");
        }
        assertThat(data).isNotEmptyDirectory();

        process.toHandle().destroy();

        assertThat(process.waitFor()).isZero();
        assertThat(data).doesNotExist();
    }
}
