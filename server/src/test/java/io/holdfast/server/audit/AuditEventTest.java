// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class AuditEventTest {
    @Test
    void controlCharacters_areEscaped() {
        AuditEvent event = new AuditEvent(Instant.EPOCH, "", "", "", AuditEvent.Outcome.DONE, "é\"\n\u009b\u2028");

        assertThat(event.toJson()).endsWith("\"é\\\"\\n\\u009B\\u2028\"}");
    }
}
