// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.statemachine.store.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Model of the state of a world: sessions, names, objects, waits and timers in plain Java. An {@link EntryReplay}
 * changes it after the kernel has applied an entry, and compares each outcome that it expects with the next one of the
 * kernel.
 */
public final class WorldModel {
    /** Lower bound of numbers that are never the id of an object. */
    static final long NEVER_AN_ID = 1L << 40;

    final TreeMap<Long, ModelSession> sessions = new TreeMap<>();
    final TreeMap<String, ObjectModel> names = new TreeMap<>();
    final TreeMap<Long, ObjectModel> objects = new TreeMap<>();
    /** Outcomes, sessions and objects that this entry may have changed. */
    final List<RecordingStore.Reply> touchedReplies = new ArrayList<>();

    final TreeSet<Long> touchedSessions = new TreeSet<>();

    final TreeSet<Long> touchedObjects = new TreeSet<>();

    final ObjectLifecycle lives = new ObjectLifecycle(this);
    final GarbageModel garbage = new GarbageModel(this);
    final WaitModel waits = new WaitModel(this);
    final ServingModel serving = new ServingModel(this);
    final SessionEndModel ends = new SessionEndModel(this);
    final ReturnableModel returns = new ReturnableModel(this);
    public final KeyModels keys = new KeyModels(this);
    final TokenModel tokens = new TokenModel();
    final FeedModel feeds = new FeedModel(this);
    final ExpiryModel expiry = new ExpiryModel(this);
    /** Greatest id of an item of the queues whose names were deleted. */
    public long usedItemId;

    OutcomeCheck reported;
    long term = 1;
    long now;
    private long lastId;
    /** Session and sequence of the command that is applied. */
    long session;

    long sequence;

    List<Guard> guards = List.of();
    /** Object of the command. */
    long commanded;
    /** Session that is being ended; 0 if there is none. */
    long ending;
    /** True if timers are being fired. */
    boolean firingTimers;

    /** Returns the log time. */
    public long now() {
        return now;
    }

    public ObjectModel object(long id) {
        return objects.get(id);
    }

    ObjectModel objectOrKey(long id) {
        return objects.getOrDefault(id, keys.get(id));
    }

    /** Returns whether an object can refer to this one. */
    public boolean canBeReferredTo(long id) {
        return objects.containsKey(id) && !garbage.isGarbage(id);
    }

    /** Returns all objects, in the order of their ids. */
    public Collection<ObjectModel> objects() {
        return objects.values();
    }

    /** Returns the session of the command that is applied. */
    public long session() {
        return session;
    }

    /** Returns whether the session is open. */
    public boolean isOpen(long id) {
        return sessions.containsKey(id);
    }

    /** Returns whether due timers may not have fired yet, because the entry had no work left for them. */
    public boolean isLate() {
        return serving.progress() != null;
    }

    /** Returns whether a session is being ended. */
    public boolean isEnding() {
        return ending != 0;
    }

    // Sessions.

    void newId(long id) {
        unless(id > lastId, Invariant.SEMANTICS, "id %s after %s", id, lastId);
        reported.checkRevision(id);
        lastId = id;
    }

    /** Returns whether the session has ended or is ending. Then it gets no outcomes and no grants. */
    public boolean isSessionEnding(long id) {
        ModelSession own = sessions.get(id);
        return own == null || own.ending != null;
    }

    /** Returns the object for which the command waits. It may be deleted. */
    ObjectModel awaited(ModelWait wait) {
        ObjectModel object = objectOrKey(wait.object());
        return object != null ? object : serving.deleted.get(wait.object());
    }

    /** Returns whether the next waiter was served with this part of the entry, and got a correct outcome. */
    public boolean isServed(ModelWait wait, Predicate<Outcome> right) {
        return serving.isServed(wait, right);
    }

    /** Returns whether waits may be decided now. Otherwise {@link ObjectModel#serve} follows the transaction. */
    public boolean mayServe(ObjectModel object) {
        return serving.mayServe(object.id);
    }

    /** Returns the revision of the last expected reply. */
    public long lastRevision() {
        return reported.lastRevision;
    }

    /** Returns whether the next waiter moved to the queue of another object with this part of the entry. */
    public boolean hasMoved(ModelWait wait) {
        return serving.hasMoved(wait);
    }

    /** Returns the number of entries of a dict at the end of this part of the entry; null if all timers have fired. */
    public @Nullable Long dictSize(long object) {
        ProgressSnapshot progress = serving.progress();
        return progress == null ? null : progress.dictSize(object);
    }

    /** Returns whether a row of DICT_ORDER or QUEUE_DELAYED is left for a later part of the entry, or a later entry. */
    public boolean remains(Key row) {
        ProgressSnapshot progress = serving.progress();
        return progress != null && progress.remains(row);
    }

    /** Returns whether the current command waits at the end of this part of the entry. */
    public boolean isParked() {
        ProgressSnapshot progress = serving.progress();
        return progress != null && progress.isParked(session, sequence);
    }

    /** Returns whether this part of the entry has work for everything. */
    public boolean hasWorkForAll() {
        return serving.progress() == null;
    }

    /**
     * Returns the number of elements that the command in progress has copied at the end of this part; null if none is
     * in progress.
     */
    public @Nullable Long copied(long list) {
        ProgressSnapshot progress = serving.progress();
        return progress == null ? null : progress.copied(list);
    }

    /** Releases references: at once, as far as the rows show it, or with a sweep. */
    public void releaseOrSweep(List<Long> references) {
        for (long reference : references) {
            ProgressSnapshot progress = serving.progress();
            if (progress != null && !progress.exists(reference)) {
                release(reference);
            } else {
                sweepLater(List.of(reference));
            }
        }
    }

    public void hold(long holder, long object) {
        sessions.get(holder).holdings.add(object);
    }

    public void drop(long holder, long object) {
        ModelSession row = sessions.get(holder);
        if (row != null) {
            row.holdings.remove(object);
            touchedSessions.add(holder);
        }
    }

    /** Returns the expected refusal of a command for an object that does not exist or is of another kind. */
    public static RefusalCode missing(long object, boolean otherKind) {
        if (otherKind) {
            return RefusalCode.OBJECT_MISMATCH;
        }
        return object < NEVER_AN_ID ? RefusalCode.OBJECT_DELETED : RefusalCode.NO_SUCH_OBJECT;
    }

    // Expected outcomes.

    /** Expects this reply to the current command. */
    public long done(Reply.Builder reply) {
        return done(Invariant.SEMANTICS, session, sequence, reply);
    }

    /** Expects this reply to a command, and returns its revision. */
    public long done(Invariant invariant, long toSession, long ofSequence, Reply.Builder reply) {
        if (isSessionEnding(toSession)) {
            return 0; // the session has ended, so no outcome is reported
        }
        serving.catchUp(0);
        return reported.done(invariant, toSession, ofSequence, was -> reply);
    }

    /** Expects a reply to a command that depends on the reply of the kernel, and returns its revision. */
    public long done(Invariant invariant, long toSession, long ofSequence, Function<Reply, Reply.Builder> right) {
        serving.catchUp(0);
        return reported.done(invariant, toSession, ofSequence, right);
    }

    public void acknowledged() {
        done(CommonReplies.acknowledged());
    }

    public void decided(boolean decision) {
        done(CommonReplies.decided(decision));
    }

    public void timedOut() {
        done(CommonReplies.timedOut());
    }

    /** Expects the refusal of the current command, because the object does not exist. */
    public void refusedAsMissing(long object) {
        refused(missing(object, false));
    }

    /** Expects the refusal of the current command with this code. */
    public void refused(RefusalCode code) {
        serving.catchUp(0);
        reported.refused(Invariant.SEMANTICS, session, sequence, code);
    }

    /** Expects the refusal of the current command with this code and correct details. */
    public void refused(Invariant invariant, RefusalCode code, Predicate<Refusal> right) {
        serving.catchUp(0);
        reported.refused(invariant, session, sequence, code, right);
    }

    /** Expects the refusal of a waiting command with this code. */
    public void refused(ModelWait wait, RefusalCode code) {
        refused(wait, Invariant.SEMANTICS, code, refusal -> true);
    }

    /** Expects the refusal of a waiting command with this code and correct details. */
    public void refused(ModelWait wait, Invariant invariant, RefusalCode code, Predicate<Refusal> right) {
        if (!isSessionEnding(wait.session())) {
            serving.catchUp(0);
            reported.refused(invariant, wait.session(), wait.sequence(), code, right);
        }
    }

    /** Expects a reply to the current command that depends on the reply of the kernel. */
    public void done(Function<Reply, Reply.Builder> right) {
        serving.catchUp(0);
        reported.done(Invariant.SEMANTICS, session, sequence, right);
    }

    /** Expects a reply to a waiting command that depends on the reply of the kernel. */
    public void done(ModelWait wait, Function<Reply, Reply.Builder> right) {
        reported.done(Invariant.SEMANTICS, wait.session(), wait.sequence(), right);
    }

    /** Expects the grant of a lock, and returns the token, which is the revision of the grant. */
    public long granted(
            Invariant invariant, long lock, long toSession, long ofSequence, Function<Reply, Reply.Builder> right) {
        serving.catchUp(0);
        long token = reported.done(invariant, toSession, ofSequence, right);
        tokens.grant(lock, token);
        return token;
    }

    /** Returns whether a guard of a waiting command is stale. Then the command is refused. */
    public boolean isStale(ModelWait wait) {
        return !wait.guards().stream().allMatch(tokens::holds);
    }

    /** Expects the refusal of a waiting command because of a stale guard. */
    public void refusedAsStale(ModelWait wait) {
        unpark(wait);
        refused(wait, Invariant.GUARDS, RefusalCode.STALE_TOKEN, refusal -> true);
    }

    /** Notes that a read grant with that token begins or ends. */
    public void share(long lock, long token, boolean isHeld) {
        if (isHeld) {
            tokens.grantShared(lock, token);
        } else {
            tokens.shared.remove(token);
        }
    }

    /** Notes that the lock was released. */
    public void released(long lock) {
        tokens.release(lock);
    }

    /** Stores an outcome, which a resent command gets until the client acknowledges it. */
    void keep(long ofSession, long ofSequence, Outcome outcome) {
        ModelSession receiver = sessions.get(ofSession);
        if (receiver != null && receiver.ending == null) {
            receiver.kept.put(ofSequence, outcome);
            touchedReplies.add(new RecordingStore.Reply(ofSession, ofSequence));
            touchedSessions.add(ofSession);
        }
    }

    // Waits and timers.

    /** Parks the current command in the queue of the object. A timeout of null means no timeout. */
    public ModelWait park(ObjectModel object, long tag, @Nullable Long timeout) {
        return park(object, tag, 0, timeout);
    }

    /** Parks the current command, which waits for that number of permits. */
    public ModelWait park(ObjectModel object, long tag, long permits, @Nullable Long timeout) {
        return waits.park(session, sequence, tag, object, permits, timeout);
    }

    /** Moves a waiter to another object, without a timeout, and returns the new wait. */
    public ModelWait move(ModelWait wait, ObjectModel to) {
        return waits.move(wait, to);
    }

    /** Removes the timeout of a waiter, and returns the new wait. */
    public ModelWait waitOn(ModelWait wait) {
        return waits.waitOn(wait);
    }

    /** Removes a wait that has ended. */
    public void unpark(ModelWait wait) {
        waits.unpark(wait);
    }

    public PartTimers parts() {
        return waits.parts;
    }

    public void arm(long deadline, ObjectModel object) {
        waits.alarms.add(WaitModel.Alarm.of(deadline, object));
    }

    public void disarm(long deadline, ObjectModel object) {
        waits.alarms.remove(WaitModel.Alarm.of(deadline, object));
    }

    // Objects.

    /** Returns the expected reply of a grant. It is returnable if the client acknowledges such outcomes. */
    public Reply.Builder given(long toSession, Reply.Builder reply, Returnable.Builder what) {
        return returns.given(toSession, reply, what);
    }

    /** Returns whether grants to the session are returnable. */
    public boolean isReturnable(long toSession) {
        ModelSession own = sessions.get(toSession);
        return own != null && own.acknowledgesAtOnce;
    }

    /** Notes that an outcome refers to the object. */
    public void reached(long object) {
        garbage.retained(object);
    }

    /** Expects that the command has created an object, and returns its id. */
    long created() {
        serving.catchUp(0);
        long id = reported.created(session, sequence);
        newId(id);
        return id;
    }

    /** Adds a reference to the object. */
    public void retain(long object) {
        lives.retain(object);
    }

    /** Hands a reference over to a session. If it was the last one, the session gets a handle. */
    public void handOver(long object, long taker) {
        lives.handOver(object, taker);
    }

    /** Removes a reference to the object. */
    public void release(long object) {
        lives.release(object);
    }

    /** Leaves the references of removed contents to a sweep. */
    public void sweepLater(List<Long> references) {
        lives.sweepLater(references);
    }

    /** Notes that a change of another object changes this one. */
    public void touched(long object) {
        touchedObjects.add(object);
    }

    // For generators of commands.

    /** Returns the id of any object, or an unused id if there is none. */
    public long liveObject(SeededRandom random) {
        return objects.isEmpty() ? NEVER_AN_ID : random.pick(List.copyOf(objects.keySet()));
    }

    /** Returns a token of that lock, which is the current one in most cases; 0 if there is none. */
    public long anyToken(SeededRandom random, long lock) {
        return tokens.any(random, lock);
    }

    /** Returns a current or recent token with its lock; null if there was none yet. */
    @Nullable
    Guard anyToken(SeededRandom random) {
        return tokens.any(random);
    }
}
