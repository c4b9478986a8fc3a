// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.Configs;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();

    @TempDir
    private Path folder;

    private AuditLog open() {
        SecurityConfig.Audit settings = new SecurityConfig.Audit(Optional.of(folder.resolve("100%-$node")), 4_096, 2);
        return new AuditLog(Configs.of("a", folder, 1).audit(settings).node("n1"), metrics);
    }

    @Test
    void refusals_areRotated_andDisplaceNoAction() throws IOException {
        try (AuditLog log = open()) {
            log.record("ann", "10.0.0.7", "TakeSnapshot", AuditEvent.Outcome.DONE, "a \"b\"\nc");
            IntStream.range(0, 500)
                    .forEach(i -> log.record("", "10.0.0.8", "Authenticate", AuditEvent.Outcome.REFUSED, "wrong"));
        }

        assertThat(folder.resolve("100%-n1").toFile().list())
                .containsExactlyInAnyOrder("actions.0.log", "refusals.0.log", "refusals.1.log");
        assertThat(Files.readAllLines(folder.resolve("100%-n1/actions.0.log")))
                .singleElement()
                .asString()
                .startsWith("{\"time\":\"2")
                .endsWith("""
                        "user":"ann","address":"10.0.0.7","action":"TakeSnapshot","outcome":"done","detail":"a \\"b\\"\\nc"}""");
    }

    @Test
    void eventsThatCannotBeWritten_areCounted() throws IOException {
        Files.writeString(folder.resolve("100%-n1"), "not a folder");
        try (AuditLog log = open()) {
            log.record("ann", "", "TakeSnapshot", AuditEvent.Outcome.DONE, "");
        }

        assertThat(metrics.get("holdfast.audit.lost").counter().count()).isEqualTo(1);
    }
}
