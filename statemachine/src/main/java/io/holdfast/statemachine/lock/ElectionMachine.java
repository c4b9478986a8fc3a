// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ElectionAnswer;
import io.holdfast.protocol.v1.ElectionCampaign;
import io.holdfast.protocol.v1.ElectionCommand;
import io.holdfast.protocol.v1.ElectionInspection;
import io.holdfast.protocol.v1.ElectionProclaim;
import io.holdfast.protocol.v1.ElectionQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Election. An election is a lock that a session owns: the holder is the leader, the waiters are the
 * candidates, and a grant is a term. {@link LockMachine} has these rules. This class adds the value of the leader, and
 * the command with which the leader waits for the end of its term.
 */
public final class ElectionMachine extends TypedMachine<LockRow, ElectionCommand> {
    private final LockMachine locks;

    public ElectionMachine(LockMachine locks) {
        super(Kind.KIND_ELECTION, Tables.LOCKS, ElectionCommand::getObject);
        this.locks = locks;
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, LockRow row, ElectionCommand command) {
        if (!row.getElection()) {
            return context.objects().missing(object, Kind.KIND_ELECTION);
        }
        return switch (command.getOperationCase()) {
            case CAMPAIGN -> campaign(context, object, row, command.getCampaign());
            case PROCLAIM -> proclaim(context, object, row, command.getProclaim());
            case RESIGN -> resign(context, object, row, command.getResign().getToken());
            case AWAIT_END ->
                awaitEnd(context, object, row, command.getAwaitEnd().getToken());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome campaign(ApplyContext context, ObjectId object, LockRow row, ElectionCampaign command) {
        CommandOutcome refusal = refusal(command.getValue());
        if (refusal != null) {
            return refusal;
        }
        if (LockOwnership.isFree(row)
                && !LockOwnership.isClosed(row)
                && row.getWaiters().getLength() == 0) {
            LockRow withValue =
                    row.toBuilder().setProclaimed(command.getValue()).build();
            return locks.acquire(context, object, withValue, LockAcquire.getDefaultInstance());
        }
        return park(
                context,
                object,
                row.getWaiters(),
                WaiterRow.newBuilder().setCandidate(command.getValue()),
                new Timeout(command.hasTimeoutNanos(), command.getTimeoutNanos()),
                longer -> row.toBuilder().setWaiters(longer).build());
    }

    private CommandOutcome proclaim(ApplyContext context, ObjectId object, LockRow row, ElectionProclaim command) {
        CommandOutcome refusal = refusal(command.getValue());
        if (refusal != null) {
            return refusal;
        }
        if (!leads(context, row, command.getToken())) {
            return CommandOutcome.refused(
                    RefusalCode.STALE_TOKEN,
                    "The session does not lead the election under token " + command.getToken()
                            + ". Nothing was changed. Campaign again.");
        }
        write(context, object, row.toBuilder().setProclaimed(command.getValue()).build());
        context.events()
                .record(
                        object,
                        event -> event.getProclaimedBuilder()
                                .setToken(row.getToken())
                                .setValue(command.getValue()));
        return CommandOutcome.acknowledged();
    }

    private CommandOutcome resign(ApplyContext context, ObjectId object, LockRow row, long token) {
        if (!leads(context, row, token)) {
            return CommandOutcome.decided(false);
        }
        write(context, object, LockOwnership.grantNext(context, object, LockOwnership.release(context, object, row)));
        return CommandOutcome.decided(true);
    }

    private CommandOutcome awaitEnd(ApplyContext context, ObjectId object, LockRow row, long token) {
        if (!leads(context, row, token)) {
            return CommandOutcome.acknowledged();
        }
        if (row.getTermWait().getLength() > 0) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT, "Another command already waits for the end of this term.");
        }
        return park(
                context,
                object,
                row.getTermWait(),
                WaiterRow.newBuilder().setAwaitsEnd(true),
                Timeout.NONE,
                longer -> row.toBuilder().setTermWait(longer).build());
    }

    private static boolean leads(ApplyContext context, LockRow row, long token) {
        return LockOwnership.isHolder(row, context.session().value(), 0) && row.getToken() == token;
    }

    /** Returns why a candidate cannot have this value; null if it can. */
    private static @Nullable CommandOutcome refusal(Value value) {
        if (value.getSerializedSize() > Limits.CANDIDATE_BYTES) {
            return CommandOutcome.tooLarge(
                    "candidate-bytes",
                    "The value of the candidate has " + value.getSerializedSize() + " bytes; the limit is "
                            + Limits.CANDIDATE_BYTES + ". Store larger data in a dict.");
        }
        String problem = ValueRules.problem(value);
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        return ValueRules.references(value).isEmpty()
                ? null
                : CommandOutcome.refused(
                        RefusalCode.INVALID_ARGUMENT,
                        "The value of a candidate cannot refer to an object. Use the name of the object.");
    }

    /** Answers the wait of the leader, whose term ends, and returns the row without the leader's value. */
    static LockRow endTerm(ApplyContext context, ObjectId object, LockRow row) {
        Waiter leader = context.waiters().first(object, row.getTermWait());
        if (leader != null) {
            context.waiters().grant(row.getTermWait(), leader, CommandOutcome.acknowledged());
        }
        return row.toBuilder().clearProclaimed().clearTermWait().build();
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        if (!waiter.row().getAwaitsEnd()) {
            locks.endWait(context, waiter, end);
            return;
        }
        LockRow row = require(context.rows(), waiter.object());
        context.waiters().end(row.getTermWait(), waiter, end);
        write(context, waiter.object(), row.toBuilder().clearTermWait().build());
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        return locks.releaseHoldings(context, object, session, expired);
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        locks.serveWaiters(context, object);
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId object) {
        locks.onTimer(context, object);
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        return locks.destroy(context, object);
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        long delay = parameters.getElection().getLockDelayNanos();
        if (delay < 0) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT, "An election must have a lock delay of 0 to 2^63-1 nanoseconds.");
        }
        if (context.version() < ClusterVersions.ELECTIONS) {
            return CommandOutcome.unsupported();
        }
        insert(
                context,
                object,
                LockRow.newBuilder().setElection(true).setDelay(delay).build());
        return null;
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("lock_delay_nanos", parameters.getElection().getLockDelayNanos());
    }

    /** Answers a query for an election. */
    public Answer.Builder answer(ReadContext context, ElectionQuery query) {
        return answer(context, query.getObject(), row -> {
            if (!row.getElection()) {
                ObjectId lock = new ObjectId(query.getObject());
                return Answer.newBuilder().setRefused(ObjectRegistry.missing(context, lock, Kind.KIND_ELECTION));
            }
            return switch (query.getQuestionCase()) {
                case GET_LEADER -> Answer.newBuilder().setElection(leader(row));
                case QUESTION_NOT_SET -> QueryRefusals.unsupported();
            };
        });
    }

    private static ElectionAnswer.Builder leader(LockRow row) {
        ElectionAnswer.Builder leader = ElectionAnswer.newBuilder();
        return LockOwnership.isFree(row)
                ? leader
                : leader.setToken(row.getToken()).setSession(row.getSession()).setValue(row.getProclaimed());
    }

    @Override
    public boolean inspectsValues() {
        return true;
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, LockRow row, Inspection.Builder inspection) {
        locks.inspect(context, object, row, inspection);
        LockInspection lock = inspection.getLock();
        ElectionInspection.Builder state = ElectionInspection.newBuilder()
                .setClosedNanos(lock.getClosedNanos())
                .setWaiters(lock.getWaiters());
        if (lock.getHeld()) {
            state.setHeld(true)
                    .setHolder(lock.getHolder())
                    .setValue(row.getProclaimed())
                    .setToken(lock.getToken())
                    .setHeldNanos(lock.getHeldNanos());
        }
        inspection.setElection(state);
    }
}
