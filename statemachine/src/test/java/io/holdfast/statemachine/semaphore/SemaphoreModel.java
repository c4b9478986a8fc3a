// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.semaphore;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.protocol.v1.SemaphoreAcquire;
import io.holdfast.protocol.v1.SemaphoreDrained;
import io.holdfast.protocol.v1.SemaphoreHolder;
import io.holdfast.protocol.v1.SemaphoreInspection;
import io.holdfast.protocol.v1.SemaphoreReply;
import io.holdfast.statemachine.rows.SemaphoreHolderRow;
import io.holdfast.statemachine.rows.SemaphoreRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.CommonReplies;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.TreeMap;

/** Model of a semaphore. */
final class SemaphoreModel extends ObjectModel {
    private final long initial;
    private final boolean owned;
    /** Maximum number of available permits. */
    private final long most;

    private final boolean bounded;
    private long available;
    /** Permits by session; empty if the permits have no owner. */
    private final TreeMap<Long, Long> held = new TreeMap<>();
    /** Permits that sessions released without holding them, less those above the limit. */
    private long added;

    SemaphoreModel(long id, Parameters parameters) {
        super(id, Kind.KIND_SEMAPHORE, parameters);
        initial = parameters.getSemaphore().getPermits();
        bounded = parameters.getSemaphore().getBounded();
        owned = parameters.getSemaphore().getOwnership() == Ownership.OWNERSHIP_SESSION;
        most = bounded ? initial : Integer.MAX_VALUE;
        available = initial;
    }

    long heldBy(long session) {
        return held.getOrDefault(session, 0L);
    }

    @Override
    public Object watched() {
        return available;
    }

    @Override
    public void apply(WorldModel world, Command command) {
        switch (command.getSemaphore().getOperationCase()) {
            case ACQUIRE -> acquire(world, command.getSemaphore().getAcquire());
            case RELEASE -> release(world, command.getSemaphore().getRelease().getPermits());
            case DRAIN -> drain(world);
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void acquire(WorldModel world, SemaphoreAcquire acquire) {
        long permits = acquire.getPermits();
        if (permits < 1 || permits > Integer.MAX_VALUE) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else if (queue.isEmpty() && permits <= available) {
            take(world, world.session(), permits);
            world.done(given(world, world.session(), permits, CommonReplies.acknowledged()));
        } else if (acquire.hasTimeoutNanos() && acquire.getTimeoutNanos() == 0) {
            world.timedOut();
        } else if (bounded && permits > initial) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else {
            Long timeout = acquire.hasTimeoutNanos() ? (Long) acquire.getTimeoutNanos() : null;
            world.park(this, acquire.getOwnerTag(), permits, timeout);
        }
    }

    private void take(WorldModel world, long session, long permits) {
        available -= permits;
        if (owned) {
            held.merge(session, permits, Long::sum);
            world.hold(session, id);
        } else {
            added -= permits;
        }
    }

    private void release(WorldModel world, long permits) {
        if (permits < 1 || permits > Integer.MAX_VALUE) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        if (available + permits > most) {
            world.refused(RefusalCode.OVER_RELEASE);
            return;
        }
        long own = Math.min(permits, heldBy(world.session()));
        added += permits - own;
        available += permits;
        if (own > 0 && held.merge(world.session(), -own, Long::sum) == 0) {
            held.remove(world.session());
            world.drop(world.session(), id);
        }
        serve(world);
        world.acknowledged();
    }

    private void drain(WorldModel world) {
        long permits = queue.isEmpty() ? available : 0;
        if (permits > 0) {
            take(world, world.session(), permits);
        }
        Reply.Builder drained = Reply.newBuilder()
                .setSemaphore(SemaphoreReply.newBuilder()
                        .setDrained(SemaphoreDrained.newBuilder().setPermits(permits)));
        world.done(given(world, world.session(), permits, drained));
    }

    /**
     * Returns the outcome of a grant. Permits without an owner are taken back unless the client acknowledges the
     * outcome.
     */
    private Reply.Builder given(WorldModel world, long session, long permits, Reply.Builder reply) {
        return owned || permits == 0
                ? reply
                : world.given(
                        session, reply, Returnable.newBuilder().setObject(id).setPermits(permits));
    }

    @Override
    public void takeBack(WorldModel world, long session, Reply reply) {
        long before = available;
        available = Math.min(most, before + reply.getReturnable().getPermits());
        added += available - before;
        serve(world);
    }

    /** Grants the available permits to the waiters, in their order. */
    @Override
    public void serve(WorldModel world) {
        while (isUnserved(world)) {
            ModelWait first = queue.get(0);
            boolean stale = world.isStale(first);
            if (!world.isServed(first, outcome -> outcome.hasRefused() == stale)) {
                return;
            }
            if (stale) {
                world.refusedAsStale(first);
            } else if (world.isSessionEnding(first.session())) {
                world.unpark(first);
            } else {
                world.unpark(first);
                take(world, first.session(), first.permits());
                Reply.Builder reply = given(world, first.session(), first.permits(), CommonReplies.acknowledged());
                world.done(Invariant.NO_LOST_WAKE_UP, first.session(), first.sequence(), reply);
            }
        }
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !queue.isEmpty() && queue.get(0).permits() <= available;
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        serve(world);
    }

    @Override
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        long returned = held.remove(session);
        long before = available;
        available = Math.min(most, before + returned);
        added -= returned - (available - before);
        serve(world);
    }

    @Override
    public void destroy(WorldModel world) {
        held.keySet().forEach(session -> world.drop(session, id));
    }

    @Override
    public void check(View view, WorldModel world) {
        SemaphoreRow row = view.require(SemaphoreMachine.SEMAPHORES, SemaphoreMachine.SEMAPHORES.key(id));
        List<View.Row<SemaphoreHolderRow>> holders =
                view.scan(Tables.SEMAPHORE_HOLDERS, Tables.SEMAPHORE_HOLDERS.key(id), Integer.MAX_VALUE);
        long heldByAll =
                holders.stream().mapToLong(holder -> holder.row().getPermits()).sum();
        unless(
                row.getAvailable() + heldByAll == initial + added,
                Invariant.PERMITS_CONSERVED,
                "semaphore %s began with %s, %s were added: %s, %s",
                id,
                initial,
                added,
                row,
                holders);
        unless(
                queue.isEmpty() || queue.get(0).permits() > row.getAvailable() || WaitQueueRows.isServed(view, this),
                Invariant.NO_LOST_WAKE_UP,
                "semaphore %s has the permits that %s waits for: %s",
                id,
                queue,
                row);
        TreeMap<Long, Long> stored = new TreeMap<>();
        holders.forEach(
                holder -> stored.put(holder.key().number(1), holder.row().getPermits()));
        unless(
                row.getAvailable() == available && stored.equals(held) && row.getHolders() == held.size(),
                Invariant.SEMANTICS,
                "semaphore %s, with %s held by %s: %s",
                id,
                stored,
                held,
                row);
        WaitQueueRows.check(view, this, row.getWaiters(), world);
    }

    @Override
    public void checkGone(View view) {
        unless(
                view.get(SemaphoreMachine.SEMAPHORES, SemaphoreMachine.SEMAPHORES.key(id)) == null
                        && view.scan(Tables.SEMAPHORE_HOLDERS, Tables.SEMAPHORE_HOLDERS.key(id), 1)
                                .isEmpty(),
                Invariant.NOTHING_LEFT,
                "semaphore %s",
                id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        SemaphoreInspection.Builder right = SemaphoreInspection.newBuilder()
                .setAvailable(available)
                .setHoldersTotal(held.size())
                .setWaiters(WaitQueueRows.inspection(this, world));
        held.forEach((session, permits) -> right.addHolders(SemaphoreHolder.newBuilder()
                .setOwner(WaitQueueRows.owner(session, 0))
                .setPermits(permits)));
        unless(
                answer.getInspection().getSemaphore().equals(right.build()),
                Invariant.SEMANTICS,
                "inspection of semaphore %s: %s, expected %s",
                id,
                answer,
                right);
    }
}
