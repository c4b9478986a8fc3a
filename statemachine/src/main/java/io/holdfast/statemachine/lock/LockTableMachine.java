// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.KeyInspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForced;
import io.holdfast.protocol.v1.LockReply;
import io.holdfast.protocol.v1.LockTableInspection;
import io.holdfast.protocol.v1.LockTableParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.WaitersInspection;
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
import io.holdfast.statemachine.rows.LockTableRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rules of LockTable: an RLock for each key. The first acquire of a key adds its lock, and {@link LockMachine} has the
 * rules from then on. The waiters, holdings and timers that this machine handles are those of such locks.
 */
public final class LockTableMachine extends TypedMachine<LockTableRow, LockCommand> {
    private final LockMachine locks;

    public LockTableMachine(LockMachine locks) {
        super(Kind.KIND_LOCK_TABLE, LockKeys.LOCK_TABLES, LockCommand::getObject, KeyLocks.LOCK_KEYS);
        this.locks = locks;
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, LockTableRow table, LockCommand command) {
        int bytes = command.getKeyBytes().size();
        if (bytes > Limits.LOCK_KEY_BYTES) {
            return CommandOutcome.tooLarge(
                    "lock-key-bytes",
                    "The key of the lock has " + bytes + " bytes. It can have at most " + Limits.LOCK_KEY_BYTES + ".");
        }
        long id = KeyLocks.idOf(context.rows(), object.value(), command.getKey());
        if (id != 0) {
            ObjectId lock = new ObjectId(id);
            return locks.apply(context, lock, LockOwnership.require(context.rows(), lock), command);
        }
        ObjectId lock = new ObjectId(context.revision());
        LockRow free = LockKeys.unused(object, table, command.getKey());
        return switch (command.getOperationCase()) {
            case ACQUIRE -> acquireUnused(context, table, lock, free, command.getAcquire());
            case FORCE_RELEASE ->
                new CommandOutcome.Done(
                        Reply.newBuilder().setLock(LockReply.newBuilder().setForced(LockForced.getDefaultInstance())));
            case RELEASE, EXTEND, OPERATION_NOT_SET -> locks.apply(context, lock, free, command); // refuses it
        };
    }

    private static CommandOutcome acquireUnused(
            ApplyContext context, LockTableRow table, ObjectId lock, LockRow free, LockAcquire command) {
        if (table.getKeys() >= Limits.KEYS_PER_TABLE) {
            return CommandOutcome.exhausted(
                    "keys-per-table",
                    table.getKeys() + " keys of the table are in use, which is the limit. Release some first, or use"
                            + " several tables.");
        }
        CommandOutcome tooMany = context.sessions().holdingRefusal(lock);
        if (tooMany != null) {
            return tooMany;
        }
        LockRow granted = LockOwnership.grant(context, lock, free, command);
        LockKeys.add(context, lock, granted);
        return LockOwnership.acquired(context, lock, granted, context.revision());
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        locks.endWait(context, waiter, end);
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId lock) {
        locks.serveWaiters(context, lock);
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId lock, SessionId session, boolean expired) {
        return locks.releaseHoldings(context, lock, session, expired);
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId lock) {
        locks.onTimer(context, lock);
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return Parameters.newBuilder()
                .setLockTable(LockTableParameters.newBuilder()
                        .setEachKey(LockSettings.persistent(ofKeys(parameters)).getRlock()))
                .build();
    }

    private static Parameters ofKeys(Parameters table) {
        return Parameters.newBuilder()
                .setRlock(table.getLockTable().getEachKey())
                .build();
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        CommandOutcome refusal = LockSettings.refusal(ofKeys(parameters));
        if (refusal == null) {
            LockRow lock = LockSettings.row(LockSettings.persistent(ofKeys(parameters)));
            LockTableRow table = LockTableRow.newBuilder()
                    .setDelay(lock.getDelay())
                    .setRefusesDeadlock(lock.getRefusesDeadlock())
                    .build();
            insert(context, object, table);
        }
        return refusal;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        if (require(context.rows(), object).getKeys() > 0) {
            context.sweeps().add(Contents.LOCK_KEYS, object.value());
        }
        delete(context, object);
        return false;
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return context.sweeps()
                .remove(
                        KeyLocks.LOCK_KEYS,
                        number,
                        from,
                        limit,
                        key -> LockKeys.sweep(context, new ObjectId(key.getLock())));
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        LockSettings.describe(ofKeys(parameters), text);
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, LockTableRow table, Inspection.Builder inspection) {
        LockTableInspection.Builder state = LockTableInspection.newBuilder().setKeysTotal(table.getKeys());
        if (table.getKeys() > 0) { // a scan empties the buffer, and reads tombstones
            int limit = Math.min(table.getKeys(), Limits.INSPECTED_KEYS);
            for (var key : context.view().scan(KeyLocks.LOCK_KEYS, KeyLocks.LOCK_KEYS.key(object.value()), limit)) {
                state.addKeys(inspect(context, new ObjectId(key.row().getLock()), LockTableMachine::countWaiters));
            }
        }
        inspection.setLockTable(state);
    }

    static WaitersInspection countWaiters(LockRow lock) {
        return WaitersInspection.newBuilder()
                .setTotal(lock.getWaiters().getLength())
                .build();
    }

    /** Describes an existing table with only that key, if it is in use, and with the waiters of the key. */
    public static LockTableInspection inspectKey(ReadContext context, ObjectId object, String key) {
        LockTableRow table = context.view().require(LockKeys.LOCK_TABLES, LockKeys.LOCK_TABLES.key(object.value()));
        LockTableInspection.Builder state = LockTableInspection.newBuilder().setKeysTotal(table.getKeys());
        long id = KeyLocks.idOf(context.view(), object.value(), key);
        if (id != 0) {
            ObjectId used = new ObjectId(id);
            state.addKeys(inspect(context, used, lock -> WaiterQueues.inspect(context, used, lock.getWaiters())));
        }
        return state.build();
    }

    static KeyInspection inspect(ReadContext context, ObjectId id, Function<LockRow, WaitersInspection> waiters) {
        LockRow lock = LockOwnership.require(context.view(), id);
        return KeyInspection.newBuilder()
                .setKey(lock.getKey())
                .setLock(id.value())
                .setState(LockMachine.state(context, lock).setWaiters(waiters.apply(lock)))
                .build();
    }
}
