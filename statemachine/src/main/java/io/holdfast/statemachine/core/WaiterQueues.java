// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.WaiterInspection;
import io.holdfast.protocol.v1.WaitersInspection;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.OwnerWaitRow;
import io.holdfast.statemachine.rows.ParkedRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.ParkedValues;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Parked commands of all objects. Each waiter is in one FIFO queue. The row of the object keeps the two ends of the
 * queue, and the rows of the waiters keep the links. So the cost to join, to leave or to read the first waiter does not
 * depend on the length of the queue.
 *
 * <p>A wait ends exactly once: by a grant ({@link #grant}), or for a reason of {@link Waiter.End}.
 */
public final class WaiterQueues {
    /** Waiters of a deleted object that are read at once. */
    private static final int CHUNK_ROWS = 64;

    private final ApplyContext context;

    WaiterQueues(ApplyContext context) {
        this.context = context;
    }

    // Reads.

    /** Returns the waiter that has waited longest; null if the queue is empty. */
    public @Nullable Waiter first(ObjectId object, WaitQueue queue) {
        return queue.getHead() == 0 ? null : waiter(object, queue.getHead());
    }

    /** Returns the waiter of a session's command; null if the command does not wait. */
    @Nullable
    Waiter find(SessionId session, long sequence) {
        ParkedRow parked = context.rows().get(Tables.PARKED, Tables.PARKED.key(session.value(), sequence));
        return parked == null ? null : waiter(new ObjectId(parked.getObject()), parked.getTicket());
    }

    /** Returns the existing waiter with that ticket. */
    public Waiter waiter(ObjectId object, long ticket) {
        return new Waiter(object, ticket, context.rows().require(Tables.WAITERS, Waiter.key(object, ticket)));
    }

    /** Returns whether the session of the waiter is ending: a grant would be lost. */
    public boolean isSessionEnding(Waiter waiter) {
        return Sessions.isEnding(context.rows(), waiter.session());
    }

    /** Returns why a wait must not be granted, because of its right or its guards; null if it may be granted. */
    public @Nullable CommandOutcome grantRefusal(Waiter waiter) {
        CommandOutcome denied = context.access().grantRefusal(waiter);
        return denied != null ? denied : context.guards().refusal(waiter.row().getGuardsList());
    }

    /** Returns the waiters, oldest first, for an inspection. */
    public static WaitersInspection inspect(ReadContext context, ObjectId object, WaitQueue queue) {
        WaitersInspection.Builder inspection = WaitersInspection.newBuilder().setTotal(queue.getLength());
        long ticket = queue.getHead();
        for (int listed = 0; ticket != 0 && listed < Limits.INSPECTED_WAITERS; listed++) {
            WaiterRow row = context.view().require(Tables.WAITERS, Waiter.key(object, ticket));
            inspection.addFirst(WaiterInspection.newBuilder()
                    .setOwner(Sessions.owner(context.view(), new SessionId(row.getSession()), row.getTag()))
                    .setSequence(row.getSequence())
                    .setWaitedNanos(context.now() - row.getSince())
                    .setPermits(row.getPermits()));
            if (row.getShared()) {
                inspection.getFirstBuilder(listed).setShared(true);
            }
            ticket = row.getAfter();
        }
        return inspection.build();
    }

    // Waits begin.

    /** Returns why the current command may not wait in that queue; null if it may. */
    public @Nullable CommandOutcome refusal(WaitQueue queue) {
        if (queue.getLength() >= Limits.WAITERS_PER_OBJECT) {
            return CommandOutcome.exhausted(
                    "waiters-per-object",
                    queue.getLength() + " commands wait for this object, which is the limit. Try again later.");
        }
        int waiting = Sessions.waiting(context.rows(), context.session());
        return waiting < Limits.WAITS_PER_SESSION
                ? null
                : CommandOutcome.exhausted(
                        "waits-per-session",
                        waiting + " commands of the session wait, which is the limit."
                                + " Wait until some of them have returned, or use several clients.");
    }

    /**
     * Parks the current command at the end of the queue, unless its timeout is zero or it {@linkplain #refusal may not
     * wait}. Returns its outcome.
     *
     * @param row with the owner's tag, and with the fields that the kind needs
     * @param parked receives the queue with the command, for the row of the object
     */
    public CommandOutcome await(
            ObjectId object, WaitQueue queue, WaiterRow.Builder row, Timeout timeout, Consumer<WaitQueue> parked) {
        CommandOutcome instead = timeout.isZero() ? CommandOutcome.timedOut() : refusal(queue);
        if (instead != null) {
            return instead;
        }
        row.addAllGuards(context.commandGuards());
        parked.accept(park(object, queue, row, timeout));
        return CommandOutcome.parked();
    }

    /**
     * Parks the current command, and returns the queue with it. Unlike {@link #await} it checks nothing, and keeps
     * no guards: it is for a command that takes effect when it begins to wait, even if its timeout is zero.
     */
    public WaitQueue park(ObjectId object, WaitQueue queue, WaiterRow.Builder row, Timeout timeout) {
        SessionId session = context.session();
        row.setSession(session.value())
                .setSequence(context.sequence())
                .setSince(context.now())
                .setRetainResults(context.handles().retainsResults())
                .setDeadline(timeout.isGiven() ? context.timers().deadlineIn(timeout.nanos()) : 0);
        context.sessions().countWaiting(session, +1);
        if (Sessions.waiting(context.rows(), session) > Limits.UNREPORTED_WAITS) {
            context.result().addParked(session, context.sequence());
        }
        return join(object, queue, context.revision(), row);
    }

    /** Puts a waiter at the end of a queue, maybe of another object than the one whose queue it has left. */
    public WaitQueue join(ObjectId object, WaitQueue queue, long ticket, WaiterRow.Builder changed) {
        WaiterRow row = changed.setBefore(queue.getTail()).clearAfter().build();
        Rows rows = context.rows();
        rows.insert(Tables.WAITERS, Waiter.key(object, ticket), row);
        ParkedRow parked = ParkedRow.newBuilder()
                .setObject(object.value())
                .setTicket(ticket)
                .build();
        rows.insert(Tables.PARKED, Tables.PARKED.key(row.getSession(), row.getSequence()), parked);
        if (row.getDeadline() != 0) {
            context.timers().arm(row.getDeadline(), object, ticket, row.getSession());
        }
        if (row.getCertain()) {
            OwnerWaitRow wait =
                    OwnerWaitRow.newBuilder().setObject(object.value()).build();
            rows.insert(Tables.OWNER_WAITS, ownerWait(row, ticket), wait);
        }
        link(object, queue.getTail(), ticket);
        return queue.toBuilder()
                .setHead(queue.getHead() == 0 ? ticket : queue.getHead())
                .setTail(ticket)
                .setLength(queue.getLength() + 1)
                .build();
    }

    private static Key ownerWait(WaiterRow row, long ticket) {
        return Tables.OWNER_WAITS.key(row.getSession(), row.getTag(), ticket);
    }

    // Waits end.

    /** Removes the waiter from the queue, and completes its command with a grant. */
    public WaitQueue grant(WaitQueue queue, Waiter waiter, CommandOutcome outcome) {
        return end(queue, waiter, outcome);
    }

    /** Removes the waiter from the queue, and completes its command without a grant, for a reason of the kind. */
    public WaitQueue end(WaitQueue queue, Waiter waiter, CommandOutcome outcome) {
        WaitQueue rest = remove(queue, waiter);
        complete(waiter, outcome);
        return rest;
    }

    /** Removes the waiter from the queue, and completes its command without a grant. */
    public WaitQueue end(WaitQueue queue, Waiter waiter, Waiter.End end) {
        WaitQueue rest = remove(queue, waiter);
        switch (end) {
            case TIMED_OUT -> complete(waiter, CommandOutcome.timedOut());
            case CANCELLED ->
                complete(
                        waiter,
                        CommandOutcome.refused(
                                RefusalCode.CANCELLED, "The session of the command cancelled the wait."));
            case DENIED -> complete(waiter, AccessControl.lostRight());
            case SESSION_ENDED -> context.requestKeys().abandoned(waiter); // no client is left to receive an outcome
        }
        return rest;
    }

    /** Ends a wait without a grant, as its object requires. */
    void end(Waiter waiter, Waiter.End end) {
        ObjectRow object = ObjectRegistry.findHome(context.rows(), waiter.object());
        if (object == null) {
            endDeleted(waiter.object(), waiter.ticket(), waiter.row());
        } else {
            context.machine(object.getKind()).endWait(context, waiter, end);
        }
    }

    /** Cancels the wait of a command of the current session, and returns whether the wait was cancelled. */
    public CommandOutcome cancel(long sequence) {
        Waiter waiter = find(context.session(), sequence);
        if (waiter == null) {
            return CommandOutcome.decided(false);
        }
        ObjectRow object = ObjectRegistry.findHome(context.rows(), waiter.object());
        if (object == null) {
            end(waiter, Waiter.End.CANCELLED); // refused with OBJECT_DELETED, as that was decided before
            return CommandOutcome.decided(false);
        }
        return CommandOutcome.decided(context.machine(object.getKind()).cancelWait(context, waiter));
    }

    /** Disarms the timer of the waiter, which then waits without a timeout. */
    public void disarmTimeout(Waiter waiter) {
        context.timers().disarm(waiter.row().getDeadline(), waiter.object(), waiter.ticket());
        clearTimeout(waiter.object(), waiter.ticket());
    }

    /**
     * Removes the deadline from the row of a waiter whose timer is gone. The row may be missing, if that is the fault
     * because of which the timer was removed.
     */
    void clearTimeout(ObjectId object, long ticket) {
        Key key = Waiter.key(object, ticket);
        WaiterRow row = context.rows().get(Tables.WAITERS, key);
        if (row != null) {
            context.rows()
                    .update(Tables.WAITERS, key, row.toBuilder().setDeadline(0).build());
        }
    }

    /**
     * Refuses the waiters of a deleted object, in the order of their tickets, as long as there is work left.
     *
     * @param from the key to continue from; null for the first
     * @return the key to continue from; null if no waiter is left
     */
    @Nullable
    Key endDeleted(ObjectId object, @Nullable Key from) {
        Key all = Tables.WAITERS.key(object.value());
        Key next = from == null ? all : from;
        while (true) {
            List<View.Row<WaiterRow>> rows = context.rows().some(Tables.WAITERS, next, all.afterPrefix(), CHUNK_ROWS);
            if (rows.isEmpty()) {
                return null;
            }
            for (View.Row<WaiterRow> each : rows) {
                next = each.key().next();
                WaiterRow row = context.rows().get(Tables.WAITERS, each.key());
                if (row != null) { // otherwise it was removed with references that another waiter released
                    endDeleted(object, each.key().number(1), row);
                }
                if (!context.mayContinue()) {
                    return next;
                }
            }
        }
    }

    private void endDeleted(ObjectId object, long ticket, WaiterRow row) {
        removeRows(object, ticket, row);
        SessionId session = new SessionId(row.getSession());
        context.sessions().countWaiting(session, -1);
        context.replies().store(session, row.getSequence(), deleted(), context.revision());
        ParkedValues.of(row).forEach(context.references()::releaseAll);
    }

    /** Returns the outcome of a command that waited for an object which was deleted. */
    public static CommandOutcome deleted() {
        return CommandOutcome.refused(
                RefusalCode.OBJECT_DELETED, "The object was deleted while this command waited for it.");
    }

    private void complete(Waiter waiter, CommandOutcome outcome) {
        if (waiter.row().getRetainResults() && outcome instanceof CommandOutcome.Done done) {
            context.handles().retainAll(waiter.session(), done.reply().build());
        }
        context.replies().store(waiter.session(), waiter.row().getSequence(), outcome, context.revision());
    }

    private WaitQueue remove(WaitQueue queue, Waiter waiter) {
        context.sessions().countWaiting(waiter.session(), -1);
        return leave(queue, waiter);
    }

    /** Removes the waiter from the queue. The caller lets it {@link #join} another queue in the same entry. */
    public WaitQueue leave(WaitQueue queue, Waiter waiter) {
        ObjectId object = waiter.object();
        // A neighbour that left since the waiter was read has changed its row.
        WaiterRow row = context.rows().require(Tables.WAITERS, waiter.key());
        removeRows(object, waiter.ticket(), row);
        link(object, row.getBefore(), row.getAfter());
        return queue.toBuilder()
                .setHead(queue.getHead() == waiter.ticket() ? row.getAfter() : queue.getHead())
                .setTail(queue.getTail() == waiter.ticket() ? row.getBefore() : queue.getTail())
                .setLength(queue.getLength() - 1)
                .build();
    }

    private void removeRows(ObjectId object, long ticket, WaiterRow row) {
        Rows rows = context.rows();
        rows.delete(Tables.WAITERS, Waiter.key(object, ticket));
        rows.delete(Tables.PARKED, Tables.PARKED.key(row.getSession(), row.getSequence()));
        if (row.getDeadline() != 0) {
            context.timers().disarm(row.getDeadline(), object, ticket);
        }
        if (row.getCertain()) {
            rows.delete(Tables.OWNER_WAITS, ownerWait(row, ticket));
        }
    }

    /** Makes two tickets neighbours; 0 is the end of the queue. */
    private void link(ObjectId object, long before, long after) {
        if (before != 0) {
            Key key = Waiter.key(object, before);
            WaiterRow row = context.rows().require(Tables.WAITERS, key);
            context.rows()
                    .update(Tables.WAITERS, key, row.toBuilder().setAfter(after).build());
        }
        if (after != 0) {
            Key key = Waiter.key(object, after);
            WaiterRow row = context.rows().require(Tables.WAITERS, key);
            context.rows()
                    .update(
                            Tables.WAITERS,
                            key,
                            row.toBuilder().setBefore(before).build());
        }
    }
}
