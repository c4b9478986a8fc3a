// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.TransactionReply;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.RequestLinkRow;
import io.holdfast.statemachine.rows.RequestRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports the outcomes of single calls, and applies a command with a request key once. Such callers cannot number their
 * commands, and acknowledge nothing, so an outcome is kept by its key and for a fixed time.
 */
public final class RequestKeys {
    /** Bound in the refusal of a key that was used for another request. */
    public static final String REUSED = "request-key";

    /** Length of a key. */
    public static final int KEY_BYTES = 16;

    private static final String BOUND = "request-key-bytes";

    /** Usage of a key without its outcome. */
    private static final int ROW_BYTES = 96;

    private final ApplyContext context;

    RequestKeys(ApplyContext context) {
        this.context = context;
    }

    /** Returns the outcome for a command that must not be applied, because of its key; else null. */
    @Nullable
    Outcome repeated(SessionId session, SessionRow row, Command command) {
        if (command.getRequestKey().isEmpty()) {
            return null;
        }
        if (!isValid(row, command.getRequestKey()) || command.hasCancel()) {
            return Replies.toMessage(malformed(), 0);
        }
        RequestRow first = context.rows().get(Tables.REQUESTS, key(row, command.getRequestKey()));
        if (first == null) {
            return isFull(row, 1)
                            && (isFull(row, 2)
                                    || !context.kinds().describe(command).mayGiveBack())
                    ? Replies.toMessage(full(), 0)
                    : null;
        }
        if (first.hasDigest() && first.getDigest() != command.getRequestDigest()) {
            return Outcome.newBuilder()
                    .setRefused(Refusal.newBuilder()
                            .setCode(RefusalCode.INVALID_ARGUMENT)
                            .setBound(REUSED)
                            .setDetail("The key was used for another request. Use a new key for each request."))
                    .build();
        }
        long waitsAs = first.getSession() == session.value() ? first.getSequence() : 0;
        return first.getOutcome().isEmpty()
                ? Outcome.newBuilder()
                        .setDone(Reply.newBuilder().setWaitsAs(waitsAs))
                        .build()
                : outcomeOf(first);
    }

    /** Reports the outcome of the current command, and keeps it or its wait under its key. */
    void applied(SessionRow row, Command command, CommandOutcome outcome, long revision) {
        Rows rows = context.rows();
        SessionId session = context.session();
        Key key = command.getRequestKey().isEmpty() ? null : key(row, command.getRequestKey());
        RequestRow.Builder request = RequestRow.newBuilder().setDigest(command.getRequestDigest());
        if (outcome instanceof CommandOutcome.Parked) {
            if (key != null) {
                request.setSession(session.value())
                        .setSequence(command.getSequence())
                        .setObject(lockOf(command))
                        .setOwnerTag(command.getLock().getAcquire().getOwnerTag());
                rows.upsert(Tables.REQUESTS, key, request.build());
                rows.insertUnread(
                        Tables.REQUEST_WAITS,
                        Tables.REQUEST_WAITS.key(session.value(), command.getSequence()),
                        RequestLinkRow.newBuilder().setKey(key.toByteString()).build());
                // A command may end its own wait, as the last party of a barrier does.
                if (context.waiters().find(session, command.getSequence()) == null) {
                    context.result().completions().stream()
                            .filter(ended ->
                                    ended.session().equals(session) && ended.sequence() == command.getSequence())
                            .forEach(ended -> keepAfterWait(session, ended.sequence(), ended.outcome()));
                }
            }
            return;
        }
        if (outcome instanceof CommandOutcome.Done done) {
            describeGrants(command, done.reply());
        }
        Outcome full = Replies.toMessage(outcome, revision);
        if (key != null && full.getRefused().getCode() != RefusalCode.RESOURCE_EXHAUSTED) {
            keep(key, request, full);
        }
        noteRemoval(session, command, full);
        context.result().addCompletion(session, command.getSequence(), full);
    }

    /** Keeps the outcome of a command that the audit log may record, for {@link Replies#find}. */
    void noteRemoval(SessionId session, Command command, Outcome outcome) {
        if (command.hasRefused()
                || command.hasDelete()
                || command.hasExpire()
                || command.getLock().hasForceRelease()) {
            SessionRow row = context.rows().require(Tables.SESSIONS, Sessions.key(session));
            if (Sessions.isForCalls(row)) {
                context.rows()
                        .upsert(
                                Tables.SESSIONS,
                                Sessions.key(session),
                                row.toBuilder()
                                        .setLastRemoval(outcome.toByteString())
                                        .build());
            }
        }
    }

    /** Reports the outcome of a command that has waited. */
    void waited(SessionId session, long sequence, Outcome outcome) {
        context.result().addCompletion(session, sequence, keepAfterWait(session, sequence, outcome));
    }

    /** Lets the key of a wait expire whose session ends. */
    void abandoned(Waiter waiter) {
        Rows rows = context.rows();
        SessionRow row = rows.uncounted(() -> rows.get(Tables.SESSIONS, Sessions.key(waiter.session())));
        if (row != null && Sessions.isForCalls(row)) {
            CommandOutcome ended =
                    CommandOutcome.refused(RefusalCode.SESSION_ENDED, "The session ended while the request waited.");
            waited(waiter.session(), waiter.row().getSequence(), Replies.toMessage(ended, 0));
        }
    }

    /** Keeps the outcome of a wait, if that has a key and no outcome yet. Returns it as the caller receives it. */
    private Outcome keepAfterWait(SessionId session, long sequence, Outcome outcome) {
        Key wait = Tables.REQUEST_WAITS.key(session.value(), sequence);
        RequestLinkRow link = context.rows().get(Tables.REQUEST_WAITS, wait);
        if (link == null) {
            return outcome;
        }
        context.rows().deleteUnread(Tables.REQUEST_WAITS, wait);
        Key key = Key.of(link.getKey());
        RequestRow request = context.rows().require(Tables.REQUESTS, key);
        Outcome.Builder full = outcome.toBuilder();
        if (outcome.getDone().getLock().hasAcquired()) {
            full.getDoneBuilder().setObject(request.getObject()).setOwnerTag(request.getOwnerTag());
        }
        keep(key, RequestRow.newBuilder().setDigest(request.getDigest()), full.build());
        return full.build();
    }

    /** Adds the lock and the owner to each grant. A repetition of the request may resolve to other ones. */
    private static void describeGrants(Command command, Reply.Builder reply) {
        if (reply.getLock().hasAcquired()) {
            reply.setObject(lockOf(command))
                    .setOwnerTag(command.getLock().getAcquire().getOwnerTag());
        } else if (reply.hasTransaction()) {
            TransactionReply.Builder results = reply.getTransactionBuilder();
            List<TransactionStep> steps = results.getSucceeded()
                    ? command.getTransaction().getThenList()
                    : command.getTransaction().getOtherwiseList();
            for (int i = 0; i < steps.size(); i++) {
                if (results.getResults(i).getReply().hasLock()) {
                    describeGrants(
                            steps.get(i).getCommand(),
                            results.getResultsBuilder(i).getReplyBuilder());
                }
            }
        }
    }

    private static long lockOf(Command command) {
        return command.hasElection()
                ? command.getElection().getObject()
                : command.getLock().getObject();
    }

    /** Cancels the request with a key, and returns whether it is cancelled now. */
    public CommandOutcome cancel(ByteString requestKey) {
        SessionRow row = context.rows().require(Tables.SESSIONS, Sessions.key(context.session()));
        if (!isValid(row, requestKey)) {
            return malformed();
        }
        Key key = key(row, requestKey);
        RequestRow request = context.rows().get(Tables.REQUESTS, key);
        if (request == null) {
            if (isFull(row, 2)) {
                return full();
            }
            CommandOutcome cancelled =
                    CommandOutcome.refused(RefusalCode.CANCELLED, "The request was cancelled before it arrived.");
            keep(key, RequestRow.newBuilder(), Replies.toMessage(cancelled, 0));
        } else if (request.getOutcome().isEmpty()) {
            if (request.getSession() != context.session().value()) {
                return CommandOutcome.malformed("the request waits in another session");
            }
            context.waiters().cancel(request.getSequence());
        }
        Outcome outcome = outcomeOf(context.rows().require(Tables.REQUESTS, key));
        return CommandOutcome.decided(outcome.getRefused().getCode() == RefusalCode.CANCELLED);
    }

    private void keep(Key key, RequestRow.Builder request, Outcome outcome) {
        long bytes = (long) ROW_BYTES + outcome.getSerializedSize();
        long number = context.meta().getNextRequestEnd();
        context.meta().setNextRequestEnd(number + 1);
        RequestLinkRow end = RequestLinkRow.newBuilder()
                .setKey(key.toByteString())
                .setDeadline(context.now() + Limits.REQUEST_KEY_NANOS)
                .setBytes(bytes)
                .build();
        context.rows()
                .upsert(
                        Tables.REQUESTS,
                        key,
                        request.setOutcome(outcome.toByteString()).build());
        context.rows().insertUnread(Tables.REQUEST_ENDS, Tables.REQUEST_ENDS.key(number), end);
        count(key.number(0), bytes);
    }

    /** Removes overdue keys, at least one and as long as there is work left. */
    void endOverdue() {
        MetaRow.Builder meta = context.meta();
        while (meta.getFirstRequestEnd() < meta.getNextRequestEnd()) {
            Key first = Tables.REQUEST_ENDS.key(meta.getFirstRequestEnd());
            RequestLinkRow end = context.rows().get(Tables.REQUEST_ENDS, first);
            if (end != null) { // a rollback leaves a gap
                if (end.getDeadline() > context.now()) {
                    return;
                }
                Key key = Key.of(end.getKey());
                context.rows().deleteUnread(Tables.REQUEST_ENDS, first);
                context.rows().deleteUnread(Tables.REQUESTS, key);
                count(key.number(0), -end.getBytes());
            }
            meta.setFirstRequestEnd(meta.getFirstRequestEnd() + 1);
            if (!context.mayContinue()) {
                return;
            }
        }
    }

    private void count(long user, long change) {
        Key key = Tables.REQUEST_USAGE.key(user);
        long bytes = usage(user) + change;
        if (bytes == 0) {
            context.rows().deleteUnread(Tables.REQUEST_USAGE, key);
        } else {
            context.rows()
                    .upsert(
                            Tables.REQUEST_USAGE,
                            key,
                            UsageRow.newBuilder().setBytes(bytes).build());
        }
    }

    private long usage(long user) {
        UsageRow row = context.rows().get(Tables.REQUEST_USAGE, Tables.REQUEST_USAGE.key(user));
        return row == null ? 0 : row.getBytes();
    }

    /** @param factor 2 for releases and cancellations, because other callers may wait for them */
    private boolean isFull(SessionRow row, int factor) {
        return usage(row.getUser()) >= factor * Limits.REQUEST_KEY_BYTES;
    }

    private CommandOutcome full() {
        context.result().addLimitReached(BOUND);
        return CommandOutcome.exhausted(
                BOUND,
                "The request keys of this user and their outcomes have reached the limit of " + Limits.REQUEST_KEY_BYTES
                        + " bytes. Each is kept for two minutes. Try again later.");
    }

    private static boolean isValid(SessionRow row, ByteString requestKey) {
        return Sessions.isForCalls(row) && requestKey.size() == KEY_BYTES;
    }

    private static CommandOutcome malformed() {
        return CommandOutcome.malformed("a request key has 16 bytes, and needs a session for single calls");
    }

    private static Outcome outcomeOf(RequestRow request) {
        return Tables.REPLIES.parse(request.getOutcome().toByteArray());
    }

    private static Key key(SessionRow row, ByteString requestKey) {
        return Tables.REQUESTS.key(row.getUser(), requestKey.toByteArray());
    }
}
