// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.statemachine.core.CommandOutcome.Done;
import io.holdfast.statemachine.core.CommandOutcome.Parked;
import io.holdfast.statemachine.core.CommandOutcome.Refused;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.CanonicalRows;
import io.holdfast.statemachine.store.KernelUsage;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies commands exactly once. The commands of a session are applied in the order of their sequences, each once. The
 * outcome of each is kept until the client has acknowledged it.
 */
public final class Replies {
    /** Size above which an outcome has a row in LARGE_REPLIES, so that it can be removed without being read. */
    private static final int LARGE_BYTES = 4 << 10;

    /** Outcomes that are read at once when a session ends. */
    private static final int CHUNK_ROWS = 64;

    private final ApplyContext context;

    Replies(ApplyContext context) {
        this.context = context;
    }

    /**
     * Returns whether the command is the next one of its session, and so must be applied now. A command that was
     * applied before gets its first outcome again, unless the client has acknowledged the outcome.
     */
    boolean admit(SessionId session, SessionRow row, Command command) {
        long sequence = command.getSequence();
        if (sequence <= row.getLastSequence()) {
            Key key = key(session, sequence);
            Outcome reply = context.rows().get(Tables.REPLIES, key);
            Outcome stored = reply == null ? null : content(new View.Row<>(key, reply));
            if (stored != null) {
                context.result().addCompletion(session, sequence, stored);
            }
            return false;
        }
        if (sequence > row.getLastSequence() + 1) {
            // The commands in between were lost on their way. The client sends all of them again, in order.
            context.result()
                    .addViolation(
                            session,
                            "Command " + sequence + " arrived, but the next command is " + (row.getLastSequence() + 1)
                                    + ". Connect again, and send all commands without an outcome in order.");
            return false;
        }
        // Even a refused command acknowledges outcomes; otherwise a session at the limit could never send another one.
        List<Returnable> returnable = new ArrayList<>();
        SessionRow.Builder after = without(session, row, command.getAcknowledgedList(), returnable);
        int outcomes = after.getOutcomes();
        boolean full = outcomes >= Limits.OUTCOMES_PER_SESSION;
        if (full) {
            context.result()
                    .addViolation(
                            session,
                            "The session has " + outcomes + " outcomes that it has not acknowledged. The limit is "
                                    + Limits.OUTCOMES_PER_SESSION + ". Acknowledge outcomes that were received.");
        }
        if (!full) {
            after.setLastSequence(sequence);
        }
        context.rows().upsert(Tables.SESSIONS, Sessions.key(session), after.build());
        for (Returnable granted : returnable) {
            context.returnables().acknowledged(session, granted);
        }
        return !full;
    }

    /**
     * Removes outcomes that the client of an open session has received. The client may name them again with a command.
     */
    void acknowledge(SessionId session, List<Long> sequences) {
        SessionRow row = Sessions.find(context.rows(), session);
        if (row == null) {
            return; // its outcomes are removed or taken back when it ends
        }
        List<Returnable> returnable = new ArrayList<>();
        SessionRow.Builder after = without(session, row, sequences, returnable);
        if (after.getOutcomes() < row.getOutcomes()) {
            context.rows().upsert(Tables.SESSIONS, Sessions.key(session), after.build());
            returnable.forEach(granted -> context.returnables().acknowledged(session, granted));
        }
    }

    /**
     * Returns why the command that was admitted last may not get a result; null if it may. A session can always give
     * back what it holds, because other sessions may wait for that.
     */
    @Nullable
    CommandOutcome refusal(SessionId session, Command command) {
        if (context.usage().quotas().isEmpty() || context.kinds().rules().isAlwaysAnswered(command)) {
            return null;
        }
        SessionRow row = context.rows().require(Tables.SESSIONS, Sessions.key(session));
        CommandOutcome refusal = OutcomeBytes.refusal(context.rows(), row);
        if (refusal == null
                || command.hasRefused()
                || context.kinds().describe(command).mayGiveBack()) {
            return null;
        }
        context.result().addLimitReached(OutcomeBytes.BOUND);
        return refusal;
    }

    /** Removes outcomes, adds the grants of the returnable ones to a list, and returns the new row of the session. */
    private SessionRow.Builder without(
            SessionId session, SessionRow before, List<Long> sequences, List<Returnable> returnable) {
        int removed = 0;
        long bytes = 0;
        for (long acknowledged : sequences) {
            Key key = key(session, acknowledged);
            Outcome row = context.rows().get(Tables.REPLIES, key);
            if (row != null) {
                remove(new View.Row<>(key, row));
                removed++;
                bytes += OutcomeBytes.of(row);
                if (row.getDone().hasReturnable()) {
                    returnable.add(row.getDone().getReturnable());
                }
            }
        }
        return OutcomeBytes.add(context.rows(), before.toBuilder().setOutcomes(before.getOutcomes() - removed), -bytes);
    }

    /** Removes an outcome, given its row in REPLIES as it was read in this entry. A large outcome is not read. */
    void remove(View.Row<Outcome> row) {
        context.rows().delete(row);
        if (isLarge(row.row())) {
            long before = context.rows().work();
            context.rows().deleteUnread(Tables.LARGE_REPLIES, largeKey(row.key()));
            forgetWorkIfMigrating(before);
        }
    }

    private Outcome content(View.Row<Outcome> reply) {
        long before = context.rows().work();
        Outcome outcome = content(context.rows(), reply);
        forgetWorkIfMigrating(before);
        return outcome;
    }

    /** Does not count work for LARGE_REPLIES while other replicas may have the same outcome in REPLIES. */
    private void forgetWorkIfMigrating(long before) {
        if (context.isMigrating()) {
            context.rows().forgetWorkSince(before);
        }
    }

    /** Stores an outcome as all replicas do, whichever release has stored it before, and returns it. */
    Outcome migrate(View.Row<Outcome> row) {
        Rows rows = context.rows();
        if (row.row().getContentBytes() != 0) {
            return content(rows, row); // all replicas have written it in the same way
        }
        Key sessionKey = Tables.SESSIONS.key(row.key().number(0));
        SessionRow session = rows.get(Tables.SESSIONS, sessionKey);
        Outcome outcome = CanonicalRows.of(content(rows, row), session);
        if (session != null && session.hasOutcomeBytes()) { // a refusal may have got other words
            long growth = outcome.getSerializedSize() - OutcomeBytes.of(row.row());
            SessionRow.Builder after = OutcomeBytes.add(rows, session.toBuilder(), growth);
            rows.upsert(Tables.SESSIONS, sessionKey, after.build());
        }
        boolean needsOwnRow = outcome.getSerializedSize() > LARGE_BYTES;
        if (needsOwnRow) {
            rows.upsert(Tables.LARGE_REPLIES, largeKey(row.key()), outcome);
        } else if (isLarge(row.row())) {
            rows.delete(Tables.LARGE_REPLIES, largeKey(row.key()));
        }
        rows.upsert(Tables.REPLIES, row.key(), needsOwnRow ? withoutContent(outcome) : outcome);
        return outcome;
    }

    /**
     * Takes back the grants of an ending session that its client has not acknowledged, in the order of their commands,
     * as long as there is work left.
     *
     * @param from the key to continue from
     * @return the key to continue from; null if none is left
     */
    @Nullable
    Key takeBack(SessionId session, Key from) {
        Key end = Tables.REPLIES.key(session.value()).afterPrefix();
        Key next = from;
        while (true) {
            List<View.Row<Outcome>> rows = context.rows().some(Tables.REPLIES, next, end, CHUNK_ROWS);
            if (rows.isEmpty()) {
                return null;
            }
            for (View.Row<Outcome> row : rows) {
                next = row.key().next();
                if (row.row().getDone().hasReturnable()) {
                    Outcome outcome = content(row);
                    removeCounted(session, row);
                    context.returnables().takeBack(session, outcome.getDone());
                }
                if (!context.mayContinue()) {
                    return next;
                }
            }
        }
    }

    private void removeCounted(SessionId session, View.Row<Outcome> outcome) {
        remove(outcome);
        SessionRow row = context.rows().require(Tables.SESSIONS, Sessions.key(session));
        SessionRow after = row.toBuilder().setOutcomes(row.getOutcomes() - 1).build();
        context.rows().upsert(Tables.SESSIONS, Sessions.key(session), after);
    }

    /**
     * Stores and reports the outcome of the command that was {@linkplain #admit admitted} last, unless it waits.
     *
     * @param revision the revision of the command
     */
    void storeAdmitted(SessionId session, long sequence, CommandOutcome outcome, long revision) {
        if (!(outcome instanceof Parked)) {
            // The sequence is new. A search for its row would read RocksDB's files for each command, and find none.
            write(session, sequence, outcome, revision, true);
        }
    }

    /**
     * Stores and reports the outcome of a command that has waited.
     *
     * @param revision the revision of the outcome
     */
    void store(SessionId session, long sequence, CommandOutcome outcome, long revision) {
        write(session, sequence, outcome, revision, false);
    }

    private void write(SessionId session, long sequence, CommandOutcome outcome, long revision, boolean isNew) {
        Key sessionKey = Sessions.key(session);
        SessionRow row = context.rows().require(Tables.SESSIONS, sessionKey);
        if (Sessions.isForCalls(row)) {
            context.requestKeys().waited(session, sequence, toMessage(outcome, revision));
            return;
        }
        if (row.getEnding()) {
            return; // no client is left to receive the outcome
        }
        Outcome full = toMessage(outcome, revision);
        Key key = key(session, sequence);
        Outcome reply = full;
        if (full.getSerializedSize() > LARGE_BYTES) {
            context.rows().insertUnread(Tables.LARGE_REPLIES, largeKey(key), full); // as new as its row in REPLIES
            reply = context.version() >= ClusterVersions.QUOTAS
                    ? KernelUsage.withUsageOf(full, withoutContent(full)).toBuilder()
                            .setContentBytes(full.getSerializedSize())
                            .build()
                    : withoutContent(full);
        }
        if (isNew) {
            context.rows().insertUnread(Tables.REPLIES, key, reply);
        } else {
            context.rows().insert(Tables.REPLIES, key, reply); // fails if the wait has ended before
        }
        SessionRow.Builder after = row.toBuilder().setOutcomes(row.getOutcomes() + 1);
        OutcomeBytes.add(context.rows(), after, full.getSerializedSize());
        context.rows().upsert(Tables.SESSIONS, sessionKey, after.build());
        context.result().addCompletion(session, sequence, full);
    }

    /** Returns the outcome of the command; null if it has none yet, or if the client has acknowledged it. */
    public static @Nullable Outcome find(View view, SessionId session, long sequence) {
        Key key = key(session, sequence);
        Outcome reply = view.get(Tables.REPLIES, key);
        if (reply != null) {
            return content(view, new View.Row<>(key, reply));
        }
        SessionRow row = Sessions.find(view, session);
        return row != null && row.hasLastRemoval() && row.getLastSequence() == sequence
                ? Tables.REPLIES.parse(row.getLastRemoval().toByteArray())
                : null;
    }

    private static Outcome content(View view, View.Row<Outcome> reply) {
        return isLarge(reply.row()) ? view.require(Tables.LARGE_REPLIES, largeKey(reply.key())) : reply.row();
    }

    /**
     * Returns the row in REPLIES of a large outcome. It keeps what is needed when the client acknowledges the outcome.
     */
    private static Outcome withoutContent(Outcome outcome) {
        Reply reply = outcome.getDone();
        return reply.hasReturnable()
                ? Outcome.newBuilder()
                        .setDone(Reply.newBuilder().setReturnable(reply.getReturnable()))
                        .build()
                : Outcome.getDefaultInstance();
    }

    /**
     * Returns whether the outcome is in LARGE_REPLIES. Then its row in REPLIES is neither a refusal nor has it a reply,
     * as all other outcomes have.
     */
    private static boolean isLarge(Outcome reply) {
        return !reply.hasRefused() && reply.getDone().getReplyCase() == Reply.ReplyCase.REPLY_NOT_SET;
    }

    private static Key largeKey(Key reply) {
        return Tables.LARGE_REPLIES.key(reply.number(0), reply.number(1));
    }

    static Outcome toMessage(CommandOutcome outcome, long revision) {
        if (outcome instanceof Done done) {
            Reply.Builder reply = done.reply(); // that of a transaction has the revision of its last step
            return Outcome.newBuilder()
                    .setDone(reply.hasTransaction() ? reply : reply.setRevision(revision))
                    .build();
        }
        return Outcome.newBuilder().setRefused(((Refused) outcome).refusal()).build();
    }

    private static Key key(SessionId session, long sequence) {
        return Tables.REPLIES.key(session.value(), sequence);
    }
}
