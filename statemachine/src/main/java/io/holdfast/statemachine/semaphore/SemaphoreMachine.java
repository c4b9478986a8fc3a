// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.semaphore;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Acknowledged;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.protocol.v1.SemaphoreAcquire;
import io.holdfast.protocol.v1.SemaphoreCommand;
import io.holdfast.protocol.v1.SemaphoreDrained;
import io.holdfast.protocol.v1.SemaphoreHolder;
import io.holdfast.protocol.v1.SemaphoreInspection;
import io.holdfast.protocol.v1.SemaphoreParameters;
import io.holdfast.protocol.v1.SemaphoreRelease;
import io.holdfast.protocol.v1.SemaphoreReply;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.SemaphoreHolderRow;
import io.holdfast.statemachine.rows.SemaphoreRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Semaphore. A command that cannot have all its permits waits. Waiters are served in the order of their
 * arrival, so a request for few permits does not overtake a request for many. The available permits never suffice for
 * the first waiter.
 */
public final class SemaphoreMachine extends TypedMachine<SemaphoreRow, SemaphoreCommand> {
    /** Semaphores: {@code object -> SemaphoreRow}. */
    public static final Table<SemaphoreRow> SEMAPHORES =
            Table.withoutValues(26, "SEMAPHORES", SemaphoreRow.parser(), ClusterVersions.FIRST);

    public SemaphoreMachine() {
        super(Kind.KIND_SEMAPHORE, SEMAPHORES, SemaphoreCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(
            ApplyContext context, ObjectId object, SemaphoreRow semaphore, SemaphoreCommand command) {
        return switch (command.getOperationCase()) {
            case ACQUIRE -> acquire(context, object, semaphore, command.getAcquire());
            case RELEASE -> release(context, object, semaphore, command.getRelease());
            case DRAIN -> drain(context, object, semaphore);
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome acquire(
            ApplyContext context, ObjectId object, SemaphoreRow semaphore, SemaphoreAcquire command) {
        long permits = command.getPermits();
        if (!isValid(permits)) {
            return invalidPermits(permits);
        }
        if (semaphore.getWaiters().getLength() == 0 && permits <= semaphore.getAvailable()) {
            CommandOutcome tooMany = isOwned(semaphore) ? context.sessions().holdingRefusal(object) : null;
            if (tooMany != null) {
                return tooMany;
            }
            write(context, object, take(context, object, semaphore, context.session(), permits));
            return granted(context, object, semaphore, context.session(), permits, acquired());
        }
        Timeout timeout = new Timeout(command.hasTimeoutNanos(), command.getTimeoutNanos());
        if (semaphore.getBounded() && permits > semaphore.getInitial() && !timeout.isZero()) { // a try just fails
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "The command needs " + permits + " permits, but this bounded semaphore never has more than "
                            + semaphore.getInitial() + ".");
        }

        WaiterRow.Builder waiter =
                WaiterRow.newBuilder().setTag(command.getOwnerTag()).setPermits(permits);
        return park(context, object, semaphore.getWaiters(), waiter, timeout, longer -> withWaiters(semaphore, longer));
    }

    private CommandOutcome release(
            ApplyContext context, ObjectId object, SemaphoreRow semaphore, SemaphoreRelease command) {
        long permits = command.getPermits();
        if (!isValid(permits)) {
            return invalidPermits(permits);
        }
        long max = semaphore.getBounded() ? semaphore.getInitial() : Integer.MAX_VALUE;
        if (semaphore.getAvailable() + permits > max) {
            return CommandOutcome.refused(
                    RefusalCode.OVER_RELEASE,
                    "The semaphore has " + semaphore.getAvailable() + " available permits. With " + permits
                            + " more it would exceed its limit of " + max + ". No permit was released.");
        }
        context.events().changed(object);
        SemaphoreRow after = reduceHolding(context, object, semaphore, context.session(), permits);
        SemaphoreRow released =
                after.toBuilder().setAvailable(after.getAvailable() + permits).build();
        write(context, object, serve(context, object, released));
        return CommandOutcome.acknowledged();
    }

    private CommandOutcome drain(ApplyContext context, ObjectId object, SemaphoreRow semaphore) {
        long permits = semaphore.getWaiters().getLength() == 0 ? semaphore.getAvailable() : 0;
        if (permits > 0) {
            write(context, object, take(context, object, semaphore, context.session(), permits));
        }
        Reply.Builder drained = Reply.newBuilder()
                .setSemaphore(SemaphoreReply.newBuilder()
                        .setDrained(SemaphoreDrained.newBuilder().setPermits(permits)));
        return granted(context, object, semaphore, context.session(), permits, drained);
    }

    private static Reply.Builder acquired() {
        return Reply.newBuilder().setAcknowledged(Acknowledged.getDefaultInstance());
    }

    /**
     * Returns the outcome that grants permits. It is returnable, unless the end of the session returns the permits
     * anyway.
     */
    private static CommandOutcome granted(
            ApplyContext context,
            ObjectId object,
            SemaphoreRow semaphore,
            SessionId to,
            long permits,
            Reply.Builder reply) {
        return isOwned(semaphore) || permits == 0
                ? new CommandOutcome.Done(reply)
                : context.returnables()
                        .grant(
                                to,
                                reply,
                                Returnable.newBuilder()
                                        .setObject(object.value())
                                        .setPermits(permits));
    }

    /** Grants the available permits to the waiters, in their order. */
    private static SemaphoreRow serve(ApplyContext context, ObjectId object, SemaphoreRow semaphore) {
        if (semaphore.getWaiters().getLength() > 0 && !context.mayServe(object)) {
            return semaphore;
        }
        SemaphoreRow now = semaphore;
        Waiter first = context.waiters().first(object, now.getWaiters());
        while (first != null && first.row().getPermits() <= now.getAvailable()) {
            now = serve(context, object, now, first);
            first = context.waiters().first(object, now.getWaiters());
            if (first != null && !context.mayContinue()) {
                context.serveLater(object);
                return now;
            }
        }
        return now;
    }

    private static SemaphoreRow serve(ApplyContext context, ObjectId object, SemaphoreRow semaphore, Waiter first) {
        CommandOutcome stale = context.waiters().grantRefusal(first);
        if (stale == null && !context.waiters().isSessionEnding(first)) {
            return grant(context, object, semaphore, first);
        }
        WaitQueue rest = stale == null
                ? context.waiters().end(semaphore.getWaiters(), first, Waiter.End.SESSION_ENDED)
                : context.waiters().end(semaphore.getWaiters(), first, stale);
        return withWaiters(semaphore, rest);
    }

    private static SemaphoreRow grant(ApplyContext context, ObjectId object, SemaphoreRow semaphore, Waiter first) {
        context.nextRevision();
        long permits = first.row().getPermits();
        SemaphoreRow taken = take(context, object, semaphore, first.session(), permits);
        CommandOutcome outcome = granted(context, object, semaphore, first.session(), permits, acquired());
        return withWaiters(taken, context.waiters().grant(taken.getWaiters(), first, outcome));
    }

    private static SemaphoreRow take(
            ApplyContext context, ObjectId object, SemaphoreRow semaphore, SessionId session, long permits) {
        SemaphoreRow.Builder after = semaphore.toBuilder().setAvailable(semaphore.getAvailable() - permits);
        context.events().changed(object);
        if (isOwned(semaphore)) {
            SemaphoreHolderRow held = context.rows().get(Tables.SEMAPHORE_HOLDERS, holderKey(object, session));
            if (held == null) {
                context.sessions().addHolding(session, object);
                after.setHolders(semaphore.getHolders() + 1);
            }
            long before = held == null ? 0 : held.getPermits();
            context.rows()
                    .upsert(
                            Tables.SEMAPHORE_HOLDERS,
                            holderKey(object, session),
                            SemaphoreHolderRow.newBuilder()
                                    .setPermits(before + permits)
                                    .build());
        }
        return after.build();
    }

    /** Reduces the number of permits that the session holds, if it holds any. */
    private static SemaphoreRow reduceHolding(
            ApplyContext context, ObjectId object, SemaphoreRow semaphore, SessionId session, long permits) {
        Key key = holderKey(object, session);
        SemaphoreHolderRow held = context.rows().get(Tables.SEMAPHORE_HOLDERS, key);
        if (held == null) {
            return semaphore;
        }
        if (held.getPermits() > permits) {
            context.rows()
                    .update(
                            Tables.SEMAPHORE_HOLDERS,
                            key,
                            held.toBuilder()
                                    .setPermits(held.getPermits() - permits)
                                    .build());
            return semaphore;
        }
        context.rows().delete(Tables.SEMAPHORE_HOLDERS, key);
        context.sessions().removeHolding(session, object);
        return semaphore.toBuilder().setHolders(semaphore.getHolders() - 1).build();
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        write(context, object, serve(context, object, require(context.rows(), object)));
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        SemaphoreRow semaphore = require(context.rows(), object);
        SemaphoreHolderRow held = context.rows().require(Tables.SEMAPHORE_HOLDERS, holderKey(object, session));
        context.rows().delete(Tables.SEMAPHORE_HOLDERS, holderKey(object, session));
        SemaphoreRow.Builder after = semaphore.toBuilder().setHolders(semaphore.getHolders() - 1);
        returnPermits(context, object, after, held.getPermits());
        return true;
    }

    @Override
    public void takeBack(ApplyContext context, ObjectId object, SessionId session, Reply reply) {
        SemaphoreRow semaphore = require(context.rows(), object);
        returnPermits(
                context, object, semaphore.toBuilder(), reply.getReturnable().getPermits());
    }

    /**
     * Returns the permits of an ending session. Another session may have released them before, so the limit applies.
     */
    private void returnPermits(ApplyContext context, ObjectId object, SemaphoreRow.Builder semaphore, long permits) {
        long max = semaphore.getBounded() ? semaphore.getInitial() : Integer.MAX_VALUE;
        semaphore.setAvailable(Math.min(max, semaphore.getAvailable() + permits));
        context.events().changed(object);
        write(context, object, serve(context, object, semaphore.build()));
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        ObjectId object = waiter.object();
        SemaphoreRow semaphore = require(context.rows(), object);
        SemaphoreRow after = withWaiters(semaphore, context.waiters().end(semaphore.getWaiters(), waiter, end));
        // The permits may suffice for the waiters behind it.
        write(context, object, serve(context, object, after));
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        SemaphoreParameters semaphore = parameters.getSemaphore();
        if (semaphore.getPermits() < 0
                || semaphore.getPermits() > Integer.MAX_VALUE
                || semaphore.getOwnership() == Ownership.UNRECOGNIZED) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "A semaphore must have 0 to " + Integer.MAX_VALUE + " permits, and the ownership SESSION or NONE.");
        }
        SemaphoreRow row = SemaphoreRow.newBuilder()
                .setInitial(semaphore.getPermits())
                .setBounded(semaphore.getBounded())
                .setOwnership(semaphore.getOwnership())
                .setAvailable(semaphore.getPermits())
                .build();
        insert(context, object, row);
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        SemaphoreRow semaphore = require(context.rows(), object);
        if (semaphore.getHolders() > 0) {
            context.sweeps().add(Contents.SEMAPHORE_HOLDERS, object.value());
        }
        delete(context, object);
        return semaphore.getWaiters().getLength() > 0;
    }

    /** Removes the permits that sessions held of a deleted semaphore. */
    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long object, @Nullable Key from, int limit) {
        return context.sweeps().removeHolders(Tables.SEMAPHORE_HOLDERS, object, from, limit);
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        SemaphoreParameters semaphore = parameters.getSemaphore();
        text.add("permits", semaphore.getPermits());
        text.add("bounded", semaphore.getBounded() ? "true" : "");
        text.add("ownership", semaphore.getOwnership(), Ownership.OWNERSHIP_SESSION);
    }

    @Override
    protected void inspect(
            ReadContext context, ObjectId object, SemaphoreRow semaphore, Inspection.Builder inspection) {
        SemaphoreInspection.Builder state = SemaphoreInspection.newBuilder()
                .setAvailable(semaphore.getAvailable())
                .setHoldersTotal(semaphore.getHolders())
                .setWaiters(WaiterQueues.inspect(context, object, semaphore.getWaiters()));
        for (View.Row<SemaphoreHolderRow> holder : holders(context.view(), object, Limits.INSPECTED_WAITERS)) {
            state.addHolders(SemaphoreHolder.newBuilder()
                    .setOwner(Sessions.owner(
                            context.view(), new SessionId(holder.key().number(1)), 0))
                    .setPermits(holder.row().getPermits()));
        }
        inspection.setSemaphore(state);
    }

    private static List<View.Row<SemaphoreHolderRow>> holders(View view, ObjectId object, int limit) {
        return view.scan(Tables.SEMAPHORE_HOLDERS, Tables.SEMAPHORE_HOLDERS.key(object.value()), limit);
    }

    private static boolean isValid(long permits) {
        return permits >= 1 && permits <= Integer.MAX_VALUE;
    }

    private static CommandOutcome invalidPermits(long permits) {
        return CommandOutcome.refused(
                RefusalCode.INVALID_ARGUMENT,
                "A command can acquire or release 1 to " + Integer.MAX_VALUE + " permits, not "
                        + Long.toUnsignedString(permits) + ".");
    }

    private static boolean isOwned(SemaphoreRow semaphore) {
        return semaphore.getOwnership() == Ownership.OWNERSHIP_SESSION;
    }

    private static SemaphoreRow withWaiters(SemaphoreRow semaphore, WaitQueue waiters) {
        return semaphore.toBuilder().setWaiters(waiters).build();
    }

    private static Key holderKey(ObjectId object, SessionId session) {
        return Tables.SEMAPHORE_HOLDERS.key(object.value(), session.value());
    }
}
