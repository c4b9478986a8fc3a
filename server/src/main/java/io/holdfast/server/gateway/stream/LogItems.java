// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.log.AcknowledgeOutcomes;
import io.holdfast.statemachine.log.CloseSession;
import io.holdfast.statemachine.log.LogItem;
import java.util.List;

/** Builds the items of the log that several parts append for a session. */
final class LogItems {
    private LogItems() {}

    static LogItem close(SessionId session) {
        CloseSession.Builder close = CloseSession.newBuilder().setSession(session.value());
        return LogItem.newBuilder().setClose(close).build();
    }

    static LogItem acknowledge(SessionId session, List<Long> sequences) {
        AcknowledgeOutcomes.Builder received =
                AcknowledgeOutcomes.newBuilder().setSession(session.value()).addAllSequences(sequences);
        return LogItem.newBuilder().setAcknowledge(received).build();
    }
}
