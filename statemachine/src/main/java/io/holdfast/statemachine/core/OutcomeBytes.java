// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of the outcomes that the sessions of each user have not acknowledged. They count under no name, so
 * a client that never acknowledges could otherwise fill the disks in spite of its quota.
 */
final class OutcomeBytes {
    static final String BOUND = "outcome-bytes";

    /** A session counts for its user in whole steps, so that few commands write the row of the user. */
    private static final long STEP_BYTES = 64 << 10;

    private OutcomeBytes() {}

    /** Returns the size of an outcome, given its row in REPLIES. */
    static long of(Outcome row) {
        return row.getContentBytes() != 0 ? row.getContentBytes() : row.getSerializedSize();
    }

    /** Changes the count of a session, unless it was opened before counting began, and the count of its user. */
    static SessionRow.Builder add(Rows rows, SessionRow.Builder session, long bytes) {
        if (!session.hasOutcomeBytes()) {
            return session;
        }
        long before = session.getOutcomeBytes();
        long steps = (before + bytes) / STEP_BYTES - before / STEP_BYTES;
        if (steps != 0) {
            Key key = Tables.OUTCOME_USAGE.key(session.getUser());
            long sum = ofUser(rows, session.getUser()) + steps * STEP_BYTES;
            if (sum == 0) {
                rows.delete(Tables.OUTCOME_USAGE, key);
            } else {
                rows.upsert(
                        Tables.OUTCOME_USAGE,
                        key,
                        UsageRow.newBuilder().setBytes(sum).build());
            }
        }
        return session.setOutcomeBytes(before + bytes);
    }

    /** Subtracts the count of a session that has ended from the count of its user. */
    static void release(Rows rows, SessionRow session) {
        add(rows, session.toBuilder(), -session.getOutcomeBytes());
    }

    /** Returns why a session may not get further outcomes; null if it may. Sessions with few bytes always may. */
    static @Nullable CommandOutcome refusal(View view, SessionRow session) {
        if (session.getOutcomeBytes() < Limits.OUTCOME_BYTES_PER_SESSION) {
            return null;
        }
        long sum = ofUser(view, session.getUser());
        return sum < Limits.OUTCOME_BYTES_PER_USER
                ? null
                : CommandOutcome.exhausted(
                        BOUND,
                        "The sessions of this user have " + sum + " bytes of results that they have not acknowledged."
                                + " The limit is " + Limits.OUTCOME_BYTES_PER_USER
                                + ". Wait for the results of earlier commands, and retry.");
    }

    private static long ofUser(View view, long user) {
        UsageRow row = view.get(Tables.OUTCOME_USAGE, Tables.OUTCOME_USAGE.key(user));
        return row == null ? 0 : row.getBytes();
    }
}
