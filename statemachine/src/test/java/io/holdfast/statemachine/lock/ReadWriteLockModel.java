// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.ReadWriteLockInspection;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Model of a read/write lock: an RLock with readers. */
final class ReadWriteLockModel extends LockModel {
    private final long delay;
    /** Read grants, oldest first. */
    private final Map<LockOwner, Grant> readers = new LinkedHashMap<>();
    /** Leases of the waits for the read lock. */
    private final Map<ModelWait, Long> readWaits = new HashMap<>();

    private boolean isCommandShared;
    private long writersClosedUntil;

    private static final class Grant {
        long token;
        int holds;
        long since;
        long leaseUntil;
    }

    ReadWriteLockModel(long id, Parameters parameters) {
        super(id, Kind.KIND_READ_WRITE_LOCK, parameters, ReadWriteLockDsl.asRLock(parameters));
        delay = parameters.getReadWriteLock().getBothModes().getLockDelayNanos();
    }

    @Override
    public void created(WorldModel world) {
        world.parts().add(id);
    }

    @Override
    boolean excludesWriters() {
        return !readers.isEmpty() || writersClosedUntil != 0;
    }

    @Override
    boolean isReader(LockOwner party) {
        return readers.containsKey(party);
    }

    @Override
    Map<LockOwner, Long> certainGrants() {
        Map<LockOwner, Long> grants = new LinkedHashMap<>(super.certainGrants());
        readers.forEach((owner, grant) -> {
            if (!isHeld() && grant.leaseUntil == 0) {
                grants.put(owner, grant.since);
            }
        });
        return grants;
    }

    @Override
    Map<LockOwner, Long> blockers(@Nullable ModelWait wait) {
        boolean isShared = wait == null ? isCommandShared : readWaits.containsKey(wait);
        boolean isBehindWriter = queue.stream()
                .takeWhile(earlier -> !earlier.equals(wait))
                .anyMatch(earlier -> isCertain(earlier) && !readWaits.containsKey(earlier));
        return isHeld() || !isShared || isBehindWriter ? certainGrants() : Map.of();
    }

    @Override
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        for (LockOwner reader : readers.keySet()) {
            if (reader.session() == session && !random.oneIn(4)) {
                return random.oneIn(3)
                        ? random.pick(DeadlockModel.locks(world).toList())
                                .addressed(LockDsl.acquireAs(reader.tag(), new ObjectId(id)))
                        : ReadWriteLockDsl.shared(LockDsl.releaseAs(reader.tag(), new ObjectId(id), 0));
            }
        }
        return super.duty(random, session, world);
    }

    @Override
    public void apply(WorldModel world, Command command) {
        LockCommand lock = command.getLock();
        isCommandShared = lock.getShared();
        if (!isCommandShared || lock.hasForceRelease()) {
            super.apply(world, command);
        } else if (lock.hasAcquire()) {
            read(world, command.getSequence(), lock.getAcquire());
        } else if (lock.hasRelease()) {
            change(world, lock.getRelease().getOwnerTag(), lock.getRelease().getToken(), 0);
        } else if (lock.getExtend().getLeaseNanos() == 0) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else {
            change(
                    world,
                    lock.getExtend().getOwnerTag(),
                    lock.getExtend().getToken(),
                    lock.getExtend().getLeaseNanos());
        }
    }

    private void read(WorldModel world, long sequence, LockAcquire acquire) {
        LockOwner party = new LockOwner(world.session(), acquire.getOwnerTag());
        if (isReader(party) || isHeldBy(party) || (isOpen() && queue.isEmpty())) {
            addHold(world, party, sequence, acquire.getLeaseNanos(), world.now());
            return;
        }
        int before = queue.size();
        await(world, party, acquire);
        if (queue.size() > before) {
            readWaits.put(queue.get(before), acquire.getLeaseNanos());
        }
    }

    private void addHold(WorldModel world, LockOwner party, long sequence, long lease, long requestedAt) {
        Grant grant = readers.computeIfAbsent(party, absent -> new Grant());
        boolean isNew = grant.holds++ == 0;
        if (lease != 0 && (isNew || (grant.leaseUntil != 0 && world.now() + lease > grant.leaseUntil))) {
            grant.leaseUntil = world.now() + lease;
        }
        long revision = world.done(Invariant.SEMANTICS, party.session(), sequence, was -> {
            long ticket =
                    Math.min(was.getRevision(), was.getLock().getAcquired().getTicket());
            Reply.Builder right = acquired(isNew ? was.getRevision() : grant.token, grant.holds, ticket);
            if (grant.leaseUntil != 0) {
                right.getLockBuilder()
                        .getAcquiredBuilder()
                        .getLeaseBuilder()
                        .setWaitedNanos(world.now() - requestedAt)
                        .setLeftNanos(Math.max(0, grant.leaseUntil - world.now()));
            }
            return right;
        });
        if (isNew) {
            grant.token = revision;
            grant.since = world.now();
            world.share(id, revision, true);
            world.parts().add(revision);
            world.hold(party.session(), id);
        }
        if (grant.leaseUntil != 0) {
            world.parts().arm(id, grant.token, grant.leaseUntil);
        }
    }

    /** Gives a grant a new lease, or releases one of its holds if {@code lease} is 0. */
    private void change(WorldModel world, long byTag, long token, long lease) {
        LockOwner party = new LockOwner(world.session(), byTag);
        Grant grant = readers.get(party);
        if (grant == null || (token != 0 && token != grant.token)) {
            world.refused(RefusalCode.NOT_HELD);
            return;
        }
        if (lease != 0) {
            grant.leaseUntil = world.now() + lease;
            world.parts().arm(id, grant.token, grant.leaseUntil);
        } else if (--grant.holds == 0) {
            world.parts().disarm(id, grant.token);
            end(world, party, false);
            passOn(world);
        }
        world.acknowledged();
    }

    private void end(WorldModel world, LockOwner party, boolean expired) {
        world.share(id, readers.remove(party).token, false);
        if (!isHeldBy(party.session()) && !isReader(party.session())) {
            world.drop(party.session(), id);
        }
        if (expired && delay > 0) {
            writersClosedUntil = world.now() + delay;
            world.parts().arm(id, id, writersClosedUntil);
        }
    }

    private boolean isReader(long session) {
        return readers.keySet().stream().anyMatch(reader -> reader.session() == session);
    }

    @Override
    boolean releaseReaders(WorldModel world) {
        boolean hadReaders = !readers.isEmpty();
        writersClosedUntil = 0;
        world.parts().disarm(id, id);
        world.parts().sweepLater(id);
        List.copyOf(readers.keySet()).forEach(reader -> end(world, reader, false));
        return hadReaders;
    }

    @Override
    void free(WorldModel world) {
        super.free(world);
        readers.keySet().forEach(reader -> world.hold(reader.session(), id));
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return super.isUnserved(world) && (readWaits.containsKey(queue.get(0)) || !excludesWriters());
    }

    @Override
    void passOn(WorldModel world, ModelWait first) {
        Long lease = readWaits.remove(first);
        if (lease == null) {
            super.passOn(world, first);
        } else {
            world.unpark(first);
            addHold(world, new LockOwner(first.session(), first.tag()), first.sequence(), lease, first.since());
        }
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        passOn(world);
        super.waitEnded(world, wait);
    }

    @Override
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        for (LockOwner reader : List.copyOf(readers.keySet())) {
            if (reader.session() == session && !isLeaseOfWriterOver) {
                world.parts().disarm(id, readers.get(reader).token);
                end(world, reader, expired);
            }
        }
        if (isHeldBy(session)) {
            super.sessionEnds(world, session, expired);
        } else {
            passOn(world);
        }
    }

    /** True while the model of an RLock ends a lease, which it does as it ends a session. */
    private boolean isLeaseOfWriterOver;

    @Override
    public void onTimer(WorldModel world) {
        isLeaseOfWriterOver = true;
        super.onTimer(world);
        isLeaseOfWriterOver = false;
    }

    @Override
    public void onTimer(WorldModel world, long ticket) {
        if (ticket == id) {
            writersClosedUntil = 0;
        }
        List.copyOf(readers.keySet()).stream()
                .filter(reader -> readers.get(reader).token == ticket)
                .forEach(reader -> end(world, reader, true));
        passOn(world);
    }

    @Override
    public void destroy(WorldModel world) {
        releaseReaders(world);
        super.destroy(world);
    }

    @Override
    public void check(View view, WorldModel world) {
        super.check(view, world);
        LockRow row = view.require(Tables.LOCKS, Tables.LOCKS.key(id));
        unless(
                !isHeld() || readers.keySet().stream().allMatch(this::isHeldBy),
                Invariant.ONE_OWNER,
                "lock %s has a writer, and the readers %s",
                id,
                readers.keySet());
        unless(
                row.getReaders() == readers.size()
                        && row.getWritersClosedUntil() == writersClosedUntil
                        && view.scan(Tables.READ_TOKENS, Tables.READ_TOKENS.key(row.getReadGrants()), Integer.MAX_VALUE)
                                        .size()
                                == readers.size(),
                Invariant.SEMANTICS,
                "lock %s with the readers %s: %s",
                id,
                readers.keySet(),
                row);
    }

    @Override
    public void checkGone(View view) {
        super.checkGone(view);
        unless(
                view.scan(Tables.READ_TOKENS, Tables.READ_TOKENS.key(), Integer.MAX_VALUE).stream()
                        .noneMatch(token -> token.row().getLock() == id),
                Invariant.NOTHING_LEFT,
                "readers of lock %s",
                id);
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        LockInspection.Builder writer = inspection(world);
        ReadWriteLockInspection.Builder right = ReadWriteLockInspection.newBuilder()
                .setWaiters(writer.getWaiters())
                .setReadersTotal(readers.size());
        right.setWriter(writer.clearWaiters()
                .setClosedNanos(Math.max(writer.getClosedNanos(), writersClosedUntil - world.now())));
        for (int i = 0; i < right.getWaiters().getFirstCount(); i++) {
            if (readWaits.containsKey(queue.get(i))) {
                right.getWaitersBuilder().getFirstBuilder(i).setShared(true);
            }
        }
        readers.forEach((owner, grant) -> {
            LockInspection.Builder reader = right.addReadersBuilder()
                    .setHeld(true)
                    .setHolder(WaitQueueRows.owner(owner.session(), owner.tag()))
                    .setToken(grant.token)
                    .setHoldCount(grant.holds)
                    .setHeldNanos(world.now() - grant.since);
            if (grant.leaseUntil != 0) {
                reader.setLeaseNanos(Math.max(1, grant.leaseUntil - world.now()));
            }
        });
        unless(
                answer.getInspection().getReadWriteLock().equals(right.build()),
                Invariant.SEMANTICS,
                "inspection of lock %s: %s, expected %s",
                id,
                answer,
                right);
    }
}
