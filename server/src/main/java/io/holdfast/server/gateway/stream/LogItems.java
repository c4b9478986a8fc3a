// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.log.AcknowledgeOutcomes;
import io.holdfast.statemachine.log.CloseSession;
import io.holdfast.statemachine.log.LogItem;
import java.util.List;

/** Builds the items of the log that several parts append for a session. */
final class LogItems {
    private LogItems() {}

    static LogItem close(SessionId session) {
        return close(session, List.of());
    }

    static LogItem close(SessionId session, List<Long> keptTags) {
        CloseSession.Builder close = CloseSession.newBuilder()
                .setSession(session.value())
                .addAllKeptTags(keptTags.subList(0, Math.min(keptTags.size(), Limits.KEPT_TAGS)));
        return LogItem.newBuilder().setClose(close).build();
    }

    static LogItem acknowledge(SessionId session, List<Long> sequences) {
        AcknowledgeOutcomes.Builder received =
                AcknowledgeOutcomes.newBuilder().setSession(session.value()).addAllSequences(sequences);
        return LogItem.newBuilder().setAcknowledge(received).build();
    }
}
