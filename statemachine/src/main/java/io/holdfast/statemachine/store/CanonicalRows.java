// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.rows.BarrierRow;
import io.holdfast.statemachine.rows.ConditionRow;
import io.holdfast.statemachine.rows.EventRow;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.rows.WaitQueue;
import org.jspecify.annotations.Nullable;

/**
 * Converts rows into the form that all replicas share. A row of the first version has two forms with the same meaning:
 * the one in a snapshot of the first release, and the one that a later release writes when it applies the same entries.
 */
public final class CanonicalRows {
    private static final String FIRST_ADVICE = " It is whole again after a reset.";
    private static final String ADVICE = " Reset the barrier to use it again.";
    private static final String SESSION_ENDED = ") ended its session while it waited." + ADVICE;

    private CanonicalRows() {}

    /** Returns whether all replicas of this state have equal rows, whichever releases have written them. */
    public static boolean isMigrated(MetaRow meta) {
        return meta.getVersion() >= ClusterVersions.EQUAL_REPLICAS
                && meta.getMigrateFrom().isEmpty();
    }

    /** Returns the session without the counts that the first release did not keep. */
    public static SessionRow uncounted(SessionRow session) {
        return session.toBuilder().clearHandles().clearHoldings().build();
    }

    /** Returns the event without the marker of a set command whose waiters are all completed. */
    public static EventRow of(EventRow event) {
        return marksWaiter(event.getWokenTo(), event.getWaiters())
                ? event
                : event.toBuilder().clearWokenTo().build();
    }

    /** Returns the condition without the marker of a notification whose waiters have all left. */
    public static ConditionRow of(ConditionRow condition) {
        return marksWaiter(condition.getNotifiedTo(), condition.getWaiters())
                ? condition
                : condition.toBuilder().clearNotifiedTo().build();
    }

    /** Returns the queue without the marker of joiners that are all completed. */
    public static QueueRow of(QueueRow queue) {
        return marksWaiter(queue.getJoinedTo(), queue.getJoiners())
                ? queue
                : queue.toBuilder().clearJoinedTo().build();
    }

    /** Returns the barrier with a number for its rounds, and with the current words for its cause. */
    public static BarrierRow of(BarrierRow barrier, long object) {
        BarrierRow.Builder row = barrier.toBuilder();
        if (barrier.getRounds() == 0) {
            row.setRounds(object);
        }
        if (barrier.hasBroken()) {
            row.setBroken(reworded(barrier.getBroken()));
        }
        if (barrier.getParties() == 1) {
            row.clearRunningTo(); // no party waits for the action
        }
        return row.build();
    }

    /**
     * Returns the outcome without words that depend on the release. Only sessions of the first release can have such
     * words, unless they are copied from a barrier. Its client does not acknowledge outcomes at once.
     *
     * @param session null if the session has ended
     */
    public static Outcome of(Outcome outcome, @Nullable SessionRow session) {
        if (!outcome.hasRefused()) {
            return outcome;
        }
        Refusal refusal = outcome.getRefused();
        Refusal.Builder canonical = session != null && session.getAcknowledgesAtOnce()
                ? reworded(refusal).toBuilder()
                : refusal.toBuilder()
                        .setDetail("The command was refused with " + refusal.getCode()
                                + " while the cluster was upgraded. The details were not kept.");
        return outcome.toBuilder().setRefused(canonical).build();
    }

    private static boolean marksWaiter(long greatestTicket, WaitQueue waiters) {
        return waiters.getLength() > 0 && waiters.getHead() <= greatestTicket;
    }

    /** Returns why a barrier is broken. If a session ended with several parties, the releases blame different ones. */
    private static Refusal reworded(Refusal refusal) {
        if (refusal.getCode() != RefusalCode.BROKEN) {
            return refusal;
        }
        String detail = withEnding(refusal.getDetail(), FIRST_ADVICE, ADVICE);
        String party = ", thread " + refusal.getHolder().getTag() + SESSION_ENDED;
        Refusal.Builder reworded = refusal.toBuilder().setDetail(withEnding(detail, party, SESSION_ENDED));
        if (detail.endsWith(party)) {
            reworded.getHolderBuilder().clearTag();
        }
        return reworded.build();
    }

    private static String withEnding(String text, String ending, String instead) {
        return text.endsWith(ending) ? text.substring(0, text.length() - ending.length()) + instead : text;
    }
}
