// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionReply;
import io.holdfast.protocol.v1.ConditionWoken;
import io.holdfast.protocol.v1.ConditionWoken.How;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.LockExtend;
import io.holdfast.protocol.v1.LockForced;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.LockLease;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.LockReply;
import io.holdfast.protocol.v1.OnDeadlock;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Model of a Lock or an RLock. */
class LockModel extends ObjectModel {
    private final boolean reentrant;
    private final boolean owned;
    private final boolean certain;
    private final boolean refuses;
    private final long delay;
    /** Token of the current grant; 0 if the lock is free. */
    private long token;

    private long holder;
    private long tag;
    private int holds;
    private long since;
    /** End of the lock delay; 0 if the lock is not closed. */
    private long closedUntil;
    /** End of the lease; 0 if there is none. */
    private long leaseUntil;
    /** Leases that begin when waiters get the lock, by the order of the waits. */
    private final Map<Long, Long> leases = new HashMap<>();
    /** Waiters that were notified, or timed out, at a condition. */
    private final Map<ModelWait, Comeback> comebacks = new LinkedHashMap<>();

    /** State that a waiter of a condition gets back with the lock. */
    record Comeback(long condition, int holds, How how) {}

    LockModel(long id, Parameters parameters) {
        this(id, parameters.hasRlock() ? Kind.KIND_RLOCK : Kind.KIND_LOCK, parameters, parameters);
    }

    /**
     * Creates an object with its own parameters that follows the rules of a Lock or an RLock with {@code parameters}.
     */
    LockModel(long id, Kind kind, Parameters own, Parameters parameters) {
        super(id, kind, own);
        LockParameters lock = parameters.getLock();
        reentrant = parameters.hasRlock();
        owned = lock.getOwnership() == Ownership.OWNERSHIP_SESSION;
        refuses = reentrant
                ? parameters.getRlock().getOnDeadlock() != OnDeadlock.ON_DEADLOCK_WAIT
                : lock.getOnDeadlock() == OnDeadlock.ON_DEADLOCK_REFUSE;
        certain = reentrant || refuses;
        delay = reentrant ? parameters.getRlock().getLockDelayNanos() : lock.getLockDelayNanos();
    }

    /** Returns whether the lock is neither held, nor awaited, nor closed. */
    boolean isIdle() {
        return token == 0 && closedUntil == 0 && queue.isEmpty();
    }

    /** Returns whether the lock is neither held nor closed. */
    final boolean isOpen() {
        return token == 0 && closedUntil == 0;
    }

    final boolean isHeld() {
        return token != 0;
    }

    /** Returns whether readers keep writers out. */
    boolean excludesWriters() {
        return false;
    }

    boolean isReader(LockOwner party) {
        return false;
    }

    /**
     * Returns the owners that must release the lock before a wait can end, each with the time of its grant.
     *
     * @param wait null for the wait of the current command
     */
    Map<LockOwner, Long> blockers(@Nullable ModelWait wait) {
        return certainGrants();
    }

    /** Returns the holders that nothing but their own release removes, each with the time of its grant. */
    Map<LockOwner, Long> certainGrants() {
        return certainHolder() == null ? Map.of() : Map.of(certainHolder(), since);
    }

    /** Returns the id that a grant names; 0 unless this is the lock of a key. */
    long idInGrants() {
        return 0;
    }

    /** Returns whether a link of a deadlock names this lock. */
    boolean isNamedBy(DeadlockLink link) {
        return link.getObject() == id && link.getName().equals(name());
    }

    /** Addresses a command to this lock. */
    Command.Builder addressed(Command.Builder command) {
        command.getLockBuilder().setObject(id);
        return command;
    }

    boolean isHeldBy(long session) {
        return token != 0 && holder == session;
    }

    boolean isHeldBy(LockOwner party) {
        return token != 0 && party.equals(new LockOwner(holder, tag));
    }

    long tag() {
        return tag;
    }

    int holds() {
        return holds;
    }

    long since() {
        return since;
    }

    /** Returns the holder if no other owner can release the lock; null otherwise. */
    @Nullable
    LockOwner certainHolder() {
        return certain && token != 0 && leaseUntil == 0 ? new LockOwner(holder, tag) : null;
    }

    /** Returns the waiters that only the holder can end. */
    List<ModelWait> certainWaits() {
        return queue.stream().filter(this::isCertain).toList();
    }

    @Override
    public boolean isCertain(ModelWait wait) {
        return certain && wait.deadline() == 0;
    }

    @Override
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        return isHeldBy(session) ? RandomLockCommands.holding(random, this, world) : null;
    }

    @Override
    public Object watched() {
        return token == 0 ? List.of() : List.of(token, holder);
    }

    @Override
    public void apply(WorldModel world, Command command) {
        switch (command.getLock().getOperationCase()) {
            case ACQUIRE -> acquire(world, command, command.getLock().getAcquire());
            case RELEASE -> release(world, command.getLock().getRelease());
            case EXTEND -> extend(world, command.getLock().getExtend());
            case FORCE_RELEASE -> force(world);
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void acquire(WorldModel world, Command command, LockAcquire acquire) {
        LockOwner party = new LockOwner(world.session(), acquire.getOwnerTag());
        if (reentrant && isHeldBy(party)) {
            holds++;
            if (leaseUntil != 0 && world.now() + acquire.getLeaseNanos() > leaseUntil) {
                lease(world, acquire.getLeaseNanos());
            }
            world.done(was -> withLease(world, acquired(token, holds, was.getRevision()), world.now()));
        } else if (token == 0 && closedUntil == 0 && queue.isEmpty() && !excludesWriters()) {
            lease(world, acquire.getLeaseNanos());
            grant(
                    world,
                    Invariant.SEMANTICS,
                    party,
                    command.getSequence(),
                    1,
                    0,
                    was -> withLease(world, acquired(was.getRevision(), 1, was.getRevision()), world.now()));
        } else {
            await(world, party, acquire);
        }
    }

    void await(WorldModel world, LockOwner party, LockAcquire acquire) {
        boolean endless = !acquire.hasTimeoutNanos();
        if (!endless && acquire.getTimeoutNanos() == 0) {
            world.timedOut();
        } else if (endless && isReader(party)) {
            world.refused(RefusalCode.DEADLOCK);
        } else if (endless && refuses && DeadlockModel.wouldClose(world, this, party)) {
            world.refused(
                    Invariant.DEADLOCKS,
                    RefusalCode.DEADLOCK,
                    refusal -> DeadlockModel.isOne(world, this, party, refusal.getDeadlockList()));
        } else {
            ModelWait wait = world.park(this, party.tag(), endless ? null : (Long) acquire.getTimeoutNanos());
            leases.put(wait.order(), acquire.getLeaseNanos());
        }
    }

    private void extend(WorldModel world, LockExtend extend) {
        RefusalCode refusal = extend.getLeaseNanos() == 0
                ? RefusalCode.INVALID_ARGUMENT
                : notHeld(world, extend.getOwnerTag(), extend.getToken());
        if (refusal != null) {
            world.refused(refusal);
        } else {
            lease(world, extend.getLeaseNanos());
            world.acknowledged();
        }
    }

    /** Replaces the lease by one that begins now, or by none if it is 0. */
    private void lease(WorldModel world, long nanos) {
        if (leaseUntil != 0) {
            world.disarm(leaseUntil, this);
        }
        leaseUntil = nanos == 0 ? 0 : world.now() + nanos;
        if (leaseUntil != 0) {
            world.arm(leaseUntil, this);
        }
    }

    private long leaseLeft(WorldModel world) {
        return leaseUntil == 0 ? 0 : Math.max(1, leaseUntil - world.now());
    }

    /** Keeps the rest of the lease for a holder that begins to wait for a condition. */
    void pauseLease(WorldModel world, ModelWait wait) {
        leases.put(wait.order(), leaseLeft(world));
    }

    private Reply.Builder withLease(WorldModel world, Reply.Builder reply, long requestedAt) {
        LockLease.Builder lease = LockLease.newBuilder()
                .setWaitedNanos(world.now() - requestedAt)
                .setLeftNanos(Math.max(0, leaseUntil - world.now()));
        if (leaseUntil != 0 && reply.hasLock()) {
            reply.getLockBuilder().getAcquiredBuilder().setLease(lease);
        } else if (leaseUntil != 0) {
            reply.getConditionBuilder().getWokenBuilder().setLease(lease);
        }
        return reply;
    }

    /** Returns the reply to a waiter, which has the revision of the grant. */
    private Reply.Builder afterAWait(Reply was) {
        long ticket = was.getLock().getAcquired().getTicket();
        return acquired(was.getRevision(), 1, ticket > 0 && ticket < was.getRevision() ? ticket : 0);
    }

    Reply.Builder acquired(long token, int holds, long ticket) {
        return Reply.newBuilder()
                .setLock(LockReply.newBuilder()
                        .setAcquired(LockAcquired.newBuilder()
                                .setToken(token)
                                .setHoldCount(holds)
                                .setLock(idInGrants())
                                .setTicket(ticket)));
    }

    private static Reply.Builder woken(long token, Comeback back) {
        return Reply.newBuilder()
                .setCondition(ConditionReply.newBuilder()
                        .setWoken(ConditionWoken.newBuilder()
                                .setHow(back.how())
                                .setToken(token)
                                .setHoldCount(back.holds())));
    }

    private void grant(
            WorldModel world,
            Invariant invariant,
            LockOwner party,
            long sequence,
            int newHolds,
            long notifiedBy,
            Function<Reply, Reply.Builder> right) {
        token = world.granted(
                invariant,
                id,
                party.session(),
                sequence,
                was -> given(world, party.session(), right.apply(was), notifiedBy));
        holder = party.session();
        tag = party.tag();
        holds = newHolds;
        since = world.now();
        if (owned) {
            world.hold(holder, id);
        }
    }

    /**
     * Returns the outcome of a grant. A lock without an owner, and a notification, are taken back unless the client
     * acknowledges the outcome.
     */
    private Reply.Builder given(WorldModel world, long to, Reply.Builder reply, long notifiedBy) {
        return owned && notifiedBy == 0
                ? reply
                : world.given(to, reply, Returnable.newBuilder().setObject(id).setCondition(notifiedBy));
    }

    @Override
    public void takeBack(WorldModel world, long session, Reply reply) {
        long given = reply.hasLock()
                ? reply.getLock().getAcquired().getToken()
                : reply.getCondition().getWoken().getToken();
        if (!owned && token == given) {
            free(world);
            passOn(world);
        }
        if (world.object(reply.getReturnable().getCondition()) instanceof ConditionModel condition) {
            condition.wakeNext(world);
        }
    }

    /** Returns why the session of the command does not hold the lock, with that tag and token; null if it does. */
    @Nullable
    RefusalCode notHeld(WorldModel world, long byTag, long underToken) {
        if (token == 0) {
            return RefusalCode.NOT_HELD;
        }
        if ((owned && holder != world.session()) || (reentrant && tag != byTag)) {
            return RefusalCode.HELD_BY_ANOTHER;
        }
        return underToken != 0 && underToken != token ? RefusalCode.NOT_HELD : null;
    }

    private void release(WorldModel world, LockRelease release) {
        RefusalCode refusal = notHeld(world, release.getOwnerTag(), release.getToken());
        if (refusal != null) {
            world.refused(refusal);
            return;
        }
        holds--;
        if (holds == 0) {
            free(world);
            passOn(world);
        }
        world.acknowledged();
    }

    private void force(WorldModel world) {
        LockForced.Builder forced = LockForced.newBuilder()
                .setWasHeld(releaseReaders(world) || token != 0)
                .setToken(token);
        if (token != 0 && owned) {
            forced.setHolder(WaitQueueRows.owner(holder, tag));
        }
        open(world);
        free(world);
        passOn(world);
        world.done(Reply.newBuilder().setLock(LockReply.newBuilder().setForced(forced)));
    }

    /** Ends all read grants, and returns whether there were any. */
    boolean releaseReaders(WorldModel world) {
        return false;
    }

    /** Releases the lock, with all holds. */
    void free(WorldModel world) {
        if (token != 0 && owned) {
            world.drop(holder, id);
        }
        token = 0;
        lease(world, 0);
        world.released(id);
    }

    private void open(WorldModel world) {
        if (closedUntil != 0) {
            world.disarm(closedUntil, this);
            closedUntil = 0;
        }
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !queue.isEmpty() && token == 0 && closedUntil == 0;
    }

    @Override
    public void serve(WorldModel world) {
        passOn(world);
    }

    /** Grants a free lock to the first waiter whose session is not ending. */
    void passOn(WorldModel world) {
        while (isUnserved(world)) {
            ModelWait first = queue.get(0);
            boolean stale = !comebacks.containsKey(first) && world.isStale(first);
            if (!world.isServed(first, outcome -> outcome.hasRefused() == stale)) {
                return;
            }
            if (world.isSessionEnding(first.session())) {
                removeGone(world, first);
            } else if (stale) {
                world.refusedAsStale(first);
            } else {
                passOn(world, first);
            }
        }
    }

    private void removeGone(WorldModel world, ModelWait first) {
        world.unpark(first);
        Comeback back = comebacks.remove(first);
        if (isNotified(back) && world.object(back.condition()) != null) {
            ((ConditionModel) world.object(back.condition())).queueNext(world);
        }
    }

    private static boolean isNotified(@Nullable Comeback back) {
        return back != null && back.how() == How.NOTIFIED;
    }

    void passOn(WorldModel world, ModelWait first) {
        world.unpark(first);
        LockOwner party = new LockOwner(first.session(), first.tag());
        Comeback back = comebacks.remove(first);
        lease(world, leases.remove(first.order()));
        if (back == null) {
            grant(
                    world,
                    Invariant.NO_LOST_WAKE_UP,
                    party,
                    first.sequence(),
                    1,
                    0,
                    was -> withLease(world, afterAWait(was), first.since()));
        } else {
            grant(
                    world,
                    Invariant.NO_LOST_WAKE_UP,
                    party,
                    first.sequence(),
                    back.holds(),
                    isNotified(back) ? back.condition() : 0,
                    was -> withLease(world, woken(was.getRevision(), back), first.since()));
        }
    }

    /** Adds a waiter of a condition that waits for the lock now. */
    void comesBack(ModelWait wait, Comeback back) {
        comebacks.put(wait, back);
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        Comeback back = comebacks.remove(wait);
        if (isNotified(back) && world.object(back.condition()) != null) {
            ((ConditionModel) world.object(back.condition())).wakeNext(world);
        }
    }

    @Override
    public boolean cancelled(WorldModel world, ModelWait wait) {
        return !comebacks.containsKey(wait) && super.cancelled(world, wait);
    }

    @Override
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        free(world);
        if (expired && delay > 0) {
            closedUntil = world.now() + delay;
            world.arm(closedUntil, this);
        } else {
            passOn(world);
        }
    }

    @Override
    public void onTimer(WorldModel world) {
        if (leaseUntil != 0) {
            sessionEnds(world, holder, true);
        } else {
            closedUntil = 0;
            passOn(world);
        }
    }

    @Override
    public void destroy(WorldModel world) {
        open(world);
        free(world);
    }

    @Override
    public void check(View view, WorldModel world) {
        LockRow row = view.require(Tables.LOCKS, Tables.LOCKS.key(id));
        unless(
                row.getToken() != 0
                        || excludesWriters()
                        || row.getClosedUntil() != 0
                        || row.getWaiters().getHead() == 0
                        || WaitQueueRows.isServed(view, this),
                Invariant.NO_LOST_WAKE_UP,
                "lock %s is free, and waited for: %s",
                id,
                row);
        unless(
                row.getClosedUntil() == 0
                        || ((row.getClosedUntil() > world.now() || world.isLate()) && row.getToken() == 0),
                Invariant.TIMERS,
                "lock %s is closed, at %s: %s",
                id,
                world.now(),
                row);
        boolean isRight = row.getToken() == token
                && row.getClosedUntil() == closedUntil
                && row.getLeaseUntil() == leaseUntil
                && (token == 0 || (row.getSession() == holder && row.getTag() == tag && row.getHolds() == holds));
        unless(isRight, Invariant.SEMANTICS, "lock %s: %s", id, row);
        WaitQueueRows.check(view, this, row.getWaiters(), world);
    }

    @Override
    public void checkGone(View view) {
        unless(view.get(Tables.LOCKS, Tables.LOCKS.key(id)) == null, Invariant.NOTHING_LEFT, "lock %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id));
    }

    LockInspection.Builder inspection(WorldModel world) {
        LockInspection.Builder right = LockInspection.newBuilder().setWaiters(WaitQueueRows.inspection(this, world));
        if (token != 0) {
            right.setHeld(true).setToken(token).setHoldCount(holds).setHeldNanos(world.now() - since);
            if (owned) {
                right.setHolder(WaitQueueRows.owner(holder, tag));
            }
        }
        if (closedUntil != 0) {
            right.setClosedNanos(closedUntil - world.now());
        }
        return leaseUntil == 0 ? right : right.setLeaseNanos(leaseLeft(world));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        LockInspection.Builder right = inspection(world);
        unless(
                answer.getInspection().getLock().equals(right.build()),
                Invariant.SEMANTICS,
                "inspection of lock %s: %s, expected %s",
                id,
                answer,
                right);
    }
}
