// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Parked;
import io.holdfast.protocol.v1.Result;
import io.holdfast.statemachine.core.Replies;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import org.jspecify.annotations.Nullable;

/** Finds the outcomes of commands that the cluster received over an earlier connection of their session. */
public final class OutcomeLookup {
    private OutcomeLookup() {}

    /**
     * Returns the outcome of the command, or Parked if the command waits. Returns null if the command is in progress
     * and its outcome will follow, if the client has acknowledged the outcome, or if the cluster has not received the
     * command.
     */
    public static @Nullable Result find(View view, SessionId session, long sequence) {
        Outcome kept = Replies.find(view, session, sequence);
        if (kept != null) {
            return Result.newBuilder().setId(sequence).setOutcome(kept).build();
        }
        boolean waits = view.get(Tables.PARKED, Tables.PARKED.key(session.value(), sequence)) != null;
        return waits ? parked(sequence) : null;
    }

    public static Result parked(long sequence) {
        return Result.newBuilder()
                .setId(sequence)
                .setParked(Parked.getDefaultInstance())
                .build();
    }
}
