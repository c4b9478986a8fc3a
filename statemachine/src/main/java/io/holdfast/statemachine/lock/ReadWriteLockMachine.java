// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockExtend;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RLockParameters;
import io.holdfast.protocol.v1.ReadWriteLockInspection;
import io.holdfast.protocol.v1.ReadWriteLockParameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of ReadWriteLock. Its row is that of an RLock, which is the write lock. So {@link LockMachine} applies the
 * commands for the write lock, and this machine those for the read lock.
 *
 * <p>One queue serves both modes: its first writer, or all readers at its head. Only an owner that holds the lock in
 * either mode passes the queue for the read lock, because the waiters wait for that owner.
 */
public final class ReadWriteLockMachine extends TypedMachine<LockRow, LockCommand> {
    /** Read grants of an ending session that are released at once; after that, the work that is left is checked. */
    private static final int CHUNK_GRANTS = 8;

    private final LockMachine writer;

    public ReadWriteLockMachine(LockMachine writer) {
        super(
                Kind.KIND_READ_WRITE_LOCK,
                Tables.LOCKS,
                LockCommand::getObject,
                ReadGrants.READ_GRANTS,
                ReadGrants.READ_SESSIONS);
        this.writer = writer;
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, LockRow lock, LockCommand command) {
        if (!ReadGrants.areAllowed(lock) || !command.getKey().isEmpty()) {
            return CommandOutcome.refused(
                    RefusalCode.OBJECT_MISMATCH, "Only a read/write lock has a read lock, and it has no keys.");
        }
        return switch (command.getOperationCase()) {
            case ACQUIRE -> acquire(context, object, lock, command.getAcquire());
            case RELEASE -> release(context, object, lock, command.getRelease());
            case EXTEND -> extend(context, object, lock, command.getExtend());
            case FORCE_RELEASE, OPERATION_NOT_SET -> writer.apply(context, object, lock, command);
        };
    }

    private CommandOutcome acquire(ApplyContext context, ObjectId object, LockRow lock, LockAcquire command) {
        long session = context.session().value();
        long tag = command.getOwnerTag();
        LockRow own = ReadGrants.find(context.rows(), lock, session, tag);
        boolean isOpen = LockOwnership.isFree(lock)
                && !LockOwnership.isClosed(lock)
                && lock.getWaiters().getLength() == 0;
        if (own == null && !isOpen && !LockOwnership.isHolder(lock, session, tag)) {
            return writer.await(context, object, lock, command, true);
        }
        CommandOutcome refusal = ReadGrants.refusal(lock, own);
        if (refusal == null) {
            refusal = context.sessions().holdingRefusal(object);
        }
        if (refusal != null) {
            return refusal;
        }
        write(context, object, ReadGrants.addHold(context, object, lock, session, tag, command.getLeaseNanos()));
        return LockOwnership.acquired(
                context, object, ReadGrants.require(context.rows(), lock, session, tag), context.revision());
    }

    private CommandOutcome release(ApplyContext context, ObjectId object, LockRow lock, LockRelease command) {
        LockRow own = held(context, lock, command.getOwnerTag(), command.getToken());
        if (own == null) {
            return notHeld();
        }
        if (own.getHolds() > 1) {
            ReadGrants.update(
                    context,
                    object,
                    lock,
                    own.toBuilder().setHolds(own.getHolds() - 1).build(),
                    0);
        } else {
            serve(context, object, ReadGrants.remove(context, object, lock, own, false));
        }
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome extend(ApplyContext context, ObjectId object, LockRow lock, LockExtend command) {
        CommandOutcome invalid = LockLeases.refusal(command);
        if (invalid != null) {
            return invalid;
        }
        LockRow own = held(context, lock, command.getOwnerTag(), command.getToken());
        if (own == null) {
            return notHeld();
        }
        ReadGrants.update(context, object, lock, own, command.getLeaseNanos());
        return CommandOutcome.acknowledged();
    }

    private static @Nullable LockRow held(ApplyContext context, LockRow lock, long tag, long token) {
        LockRow own = ReadGrants.find(context.rows(), lock, context.session().value(), tag);
        return own != null && (token == 0 || token == own.getToken()) ? own : null;
    }

    private static CommandOutcome notHeld() {
        return CommandOutcome.refused(
                RefusalCode.NOT_HELD,
                "The owner does not hold the read lock, or not with that token. Acquire it first.");
    }

    private void serve(ApplyContext context, ObjectId object, LockRow lock) {
        write(context, object, LockOwnership.grantNext(context, object, lock));
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        LockRow lock = require(context.rows(), object);
        boolean isReader = ReadGrants.hasAny(context.rows(), lock, session.value());
        boolean isLeft = isReader;
        long lastTag = 0;
        while (isLeft) {
            for (LockRow grant : ReadGrants.ofSession(context.rows(), lock, session.value(), lastTag, CHUNK_GRANTS)) {
                lastTag = grant.getTag();
                lock = ReadGrants.remove(context, object, lock, grant, expired);
            }
            write(context, object, lock);
            isLeft = ReadGrants.hasAny(context.rows(), lock, session.value());
            if (isLeft && !context.mayContinue()) {
                return false;
            }
        }
        if (lock.getSession() == session.value()) {
            return writer.releaseHoldings(context, object, session, expired);
        }
        if (isReader) { // otherwise a forced release has left the holding to a sweep
            serve(context, object, lock);
        }
        return true;
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId object, long ticket) {
        LockRow lock = require(context.rows(), object);
        if (ticket == object.value()) {
            serve(context, object, ReadGrants.openForWriters(context, object, lock));
            return;
        }
        LockRow leased = ReadGrants.withToken(context.rows(), lock, ticket);
        if (leased != null) { // otherwise a forced release has ended it
            serve(context, object, ReadGrants.remove(context, object, lock, leased, true));
        }
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId object) {
        writer.onTimer(context, object);
    }

    @Override
    public void takeBack(ApplyContext context, ObjectId object, SessionId session, Reply reply) {
        writer.takeBack(context, object, session, reply);
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        writer.serveWaiters(context, object);
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        writer.endWait(context, waiter, end);
    }

    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        return writer.cancelWait(context, waiter);
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        RLockParameters rlock = LockSettings.persistent(asRLock(parameters)).getRlock();
        return Parameters.newBuilder()
                .setReadWriteLock(ReadWriteLockParameters.newBuilder().setBothModes(rlock))
                .build();
    }

    private static Parameters asRLock(Parameters parameters) {
        return Parameters.newBuilder()
                .setRlock(parameters.getReadWriteLock().getBothModes())
                .build();
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        if (context.version() < ClusterVersions.READ_WRITE_LOCKS) {
            return CommandOutcome.unsupported(); // its row is in an older table
        }
        CommandOutcome refusal = LockSettings.refusal(asRLock(parameters));
        if (refusal == null) {
            LockRow rlock = LockSettings.row(LockSettings.persistent(asRLock(parameters)));
            insert(
                    context,
                    object,
                    rlock.toBuilder().setReadGrants(object.value()).build());
        }
        return refusal;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        return writer.destroy(context, object);
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return ReadGrants.sweep(context, number, from, limit);
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        LockSettings.describe(asRLock(parameters), text);
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, LockRow lock, Inspection.Builder inspection) {
        LockInspection.Builder write = LockMachine.state(context, lock);
        write.setClosedNanos(Math.max(write.getClosedNanos(), lock.getWritersClosedUntil() - context.now()));
        ReadWriteLockInspection.Builder state = ReadWriteLockInspection.newBuilder()
                .setWriter(write)
                .setReadersTotal(lock.getReaders())
                .setWaiters(WaiterQueues.inspect(context, object, lock.getWaiters()));
        for (LockRow grant : ReadGrants.oldest(context.view(), lock, Limits.INSPECTED_WAITERS)) {
            state.addReaders(LockMachine.state(context, grant));
        }
        inspection.setReadWriteLock(state);
    }
}
