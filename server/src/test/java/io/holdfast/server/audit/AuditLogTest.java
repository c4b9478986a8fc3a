// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.Configs;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                .containsExactlyInAnyOrder(
                        "actions.0.log", "refusals.0.log", "refusals.anonymous.0.log", "refusals.anonymous.1.log");
        assertThat(Files.readAllLines(folder.resolve("100%-n1/actions.0.log")))
                .singleElement()
                .asString()
                .startsWith("{\"time\":\"2")
                .endsWith("""
                        "user":"ann","address":"10.0.0.7","action":"TakeSnapshot","outcome":"done","detail":"a \\"b\\"\\nc"}""");
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve("100%-n1").resolve(file));
    }

    @ParameterizedTest
    @CsvSource({"DONE, actions", "ACCEPTED, objects", "UNKNOWN, objects", "REFUSED, refusals"})
    void floodOfOneUser_displacesNoLineOfOthers(AuditEvent.Outcome outcome, String file) throws IOException {
        try (AuditLog log = open()) {
            log.record("bob", "", "Delete", outcome, "within the share");
            log.record("bob", "", "Delete", outcome, "above the share" + "!".repeat(1_024));
            IntStream.range(0, 200).forEach(i -> log.record("ann", "", "Delete", outcome, "flood " + i));
            log.record("eve", "", "Delete", outcome, "after the flood");
        }

        assertThat(read(file + ".0.log")).contains("within the share", "flood 0", "after the flood");
        assertThat(read(file + ".user-bob.0.log")).contains("above the share");
        assertThat(read(file + ".user-ann.0.log") + read(file + ".user-ann.1.log"))
                .contains("flood 199");
    }

    @Test
    void failedLogins_doNotUseTheShareOfTheUserThatTheyName() throws IOException {
        try (AuditLog log = open()) {
            IntStream.range(0, 200).forEach(i -> log.recordFailedLogin("bob", "10.0.0.8", "wrong"));
            log.record("bob", "", "Command", AuditEvent.Outcome.REFUSED, "lacks a right");
        }

        assertThat(read("refusals.0.log")).contains("wrong", "lacks a right");
    }

    @Test
    void share_returnsEachDay_andManyUsersKeepFewFilesOpen() throws IOException {
        Instant monday = Instant.parse("2024-01-01T12:00:00Z");
        Path files = folder.resolve("100%-n1");
        try (SharedAuditFile log =
                new SharedAuditFile(files, "objects", new SecurityConfig.Audit(Optional.empty(), 4_096, 2))) {
            for (int i = 0; i < 20; i++) {
                log.append("u" + i, event(monday, "!".repeat(1_024)));
            }
            log.append("u0", event(monday, "same day"));
            log.append("u0", event(monday.plusSeconds(86_400), "next day"));

            assertThat(files.toFile().list((in, name) -> name.endsWith(".lck"))).hasSize(9);
        }

        assertThat(read("objects.user-u0.0.log")).contains("!!!", "same day");
        assertThat(read("objects.0.log")).contains("next day").hasLineCount(1);
    }

    private static AuditEvent event(Instant time, String detail) {
        return new AuditEvent(time, "", "", "Delete", AuditEvent.Outcome.ACCEPTED, detail);
    }

    @Test
    void fullQueue_hasRoomForOtherUsersAndForActions() {
        QueueShares shares = new QueueShares();

        assertThat(fill(shares, "ann", false)).isEqualTo(3_072);
        assertThat(fill(shares, "bob", false)).isEqualTo(128);
        shares.remove("bob");
        assertThat(fill(shares, "bob", false)).isEqualTo(1);
        assertThat(IntStream.range(0, 20)
                        .mapToLong(i -> fill(shares, "u" + i, false))
                        .sum())
                .isEqualTo(1_024 - 128);
        assertThat(fill(shares, "root", true)).isEqualTo(1_024);
    }

    private static long fill(QueueShares shares, String owner, boolean isAction) {
        return IntStream.range(0, 10_000)
                .filter(i -> shares.tryAdd(owner, isAction))
                .count();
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
