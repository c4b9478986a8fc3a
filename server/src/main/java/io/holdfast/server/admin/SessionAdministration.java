// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.EndSessionResponse;
import io.holdfast.protocol.v1.SessionPage;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.StateCursor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Lists and ends sessions, as requested by an operator. */
record SessionAdministration(RaftNode raft, Gateway gateway) {
    private static final int PAGE = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    SessionPage list(long after) throws IOException {
        try (StateCursor state = raft.state().openCursor()) {
            return SessionPage.newBuilder()
                    .addAllSessions(state.sessions(after, PAGE))
                    .build();
        }
    }

    /** Lets a session expire now, and waits until it has released everything. */
    EndSessionResponse end(long session) throws IOException {
        boolean exists = exists(session);
        if (exists) {
            gateway.operators().expire(raft.info().getCurrentTerm(), List.of(new SessionId(session)));
            Polling.until(PATIENCE, () -> !exists(session), "the session " + session + " has not ended yet; try again");
        }
        return EndSessionResponse.newBuilder().setEnded(exists).build();
    }

    private boolean exists(long session) throws IOException {
        try (StateCursor state = raft.state().openCursor()) {
            return state.sessions(session - 1, 1).stream().anyMatch(found -> found.getSession() == session);
        }
    }
}
