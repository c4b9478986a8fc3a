// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemovalAuditTest {
    private static final Login ANN = new Login(7, "ann", "10.0.0.7", policy -> true);

    @Test
    void removalThatWasSkipped_isNotRecorded(@TempDir Path folder) throws IOException {
        NodeConfig config = Configs.of("audit", folder, 1).node("n1");
        Rows rows = new Rows(new MemoryStore());
        rows.insert(
                Tables.SESSIONS,
                Tables.SESSIONS.key(1),
                SessionRow.newBuilder().setLastSequence(4).build());
        try (AuditLog log = new AuditLog(config, new SimpleMeterRegistry())) {
            RemovalAudit removals = new RemovalAudit(log);
            for (long sequence = 4; sequence <= 5; sequence++) {
                removals.begin(ANN, "Delete", "command " + sequence)
                        .readAfter(new SessionId(1), sequence, () -> true)
                        .reader()
                        .accept(new ReadContext(rows, 0, 0));
            }
            removals.abandon();
        }

        assertThat(Files.readAllLines(config.self().data().resolve("audit/objects.0.log")))
                .singleElement()
                .asString()
                .contains("command 4");
    }

    @Test
    void removalWithoutAnOutcome_isRecordedOnce_asUnknown(@TempDir Path folder) throws IOException {
        NodeConfig config = Configs.of("audit", folder, 1).node("n1");
        try (AuditLog log = new AuditLog(config, new SimpleMeterRegistry())) {
            RemovalAudit removals = new RemovalAudit(log);
            removals.begin(ANN, "Delete", "refused")
                    .ended(Outcome.newBuilder()
                            .setRefused(Refusal.getDefaultInstance())
                            .build());
            RemovalAudit.Removal inFlight = removals.begin(ANN, "Delete", "in flight");

            removals.abandon();
            inFlight.ended(Outcome.newBuilder()
                    .setDone(Reply.newBuilder().setDecided(true))
                    .build());
        }

        assertThat(Files.readAllLines(config.self().data().resolve("audit/objects.0.log")))
                .singleElement()
                .asString()
                .endsWith("\"outcome\":\"unknown\",\"detail\":\"in flight\"}");
    }
}
