// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.history.Batch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of the application of one log entry: outcomes for sessions, events for watches, and the work that is left. The
 * leader answers its clients from it, and each node its watchers.
 */
public final class ApplyResult {
    private final List<Completion> completions = new ArrayList<>();
    private final List<SessionId> opened = new ArrayList<>();
    private final List<Ended> ended = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private final List<ParkedCommand> parked = new ArrayList<>();
    private final List<RequestOutcome> requests = new ArrayList<>();
    private final List<String> limitsReached = new ArrayList<>();
    private final List<Batch> batches = new ArrayList<>();
    private final List<Long> accounts = new ArrayList<>();
    private final List<WatchEvent> openEvents = new ArrayList<>();
    private final long index;
    private boolean revoking;
    private int marks;
    private long backlog;
    private boolean unfinished;
    private long work;
    private long workBeforeItems;
    private @Nullable CollectionResult collected;

    ApplyResult(long index) {
        this.index = index;
    }

    /** Returns the index of the entry. */
    public long index() {
        return index;
    }

    /** Outcome of a command, of this entry or of an earlier one that parked it. */
    public record Completion(SessionId session, long sequence, Outcome outcome) {}

    /** Session that ended with this entry. */
    public record Ended(SessionId session, SessionEnded.Reason reason) {}

    /**
     * Command that was skipped, because its session violated the protocol. The leader must end the session's stream.
     */
    public record Violation(SessionId session, String detail) {}

    /** Outcome of a request of a user without a session. */
    public record RequestOutcome(long id, Outcome outcome) {}

    /** Command that began to wait. */
    public record ParkedCommand(SessionId session, long sequence) {}

    /**
     * Result of a garbage collection.
     *
     * @param objects number of objects that the collection examined
     * @param reclaimed number of unreachable objects that it removed
     * @param failed whether a fault ended the collection early; unreachable objects may be left
     */
    public record CollectionResult(long objects, long reclaimed, boolean failed) {}

    /** Returns the outcomes, in the order in which they came about. */
    public List<Completion> completions() {
        return Collections.unmodifiableList(completions);
    }

    /** Returns the sessions that the entry's OpenSession items opened, in the order of the items. */
    public List<SessionId> opened() {
        return Collections.unmodifiableList(opened);
    }

    /** Returns the sessions that ended, in the order in which they ended. */
    public List<Ended> ended() {
        return Collections.unmodifiableList(ended);
    }

    /** Returns the skipped commands. */
    public List<Violation> violations() {
        return Collections.unmodifiableList(violations);
    }

    /**
     * Returns the commands that began to wait, of sessions with many waiting commands. Their clients are notified, so
     * that these waits do not block other commands.
     */
    public List<ParkedCommand> parked() {
        return Collections.unmodifiableList(parked);
    }

    /** Returns the batches that the entry has added to the history, in their order. */
    public List<Batch> batches() {
        return Collections.unmodifiableList(batches);
    }

    /** Returns the number of items, of this entry and of earlier ones, that later entries will apply. */
    public long backlog() {
        return backlog;
    }

    /** Returns whether work is left for later entries; empty ones suffice to finish it. */
    public boolean isUnfinished() {
        return unfinished;
    }

    /** Returns the work that the entry did, in the units of its budget. */
    public long work() {
        return work;
    }

    /** Returns the part of {@link #work} that timers and the deferred work of earlier entries took from the items. */
    public long workBeforeItems() {
        return workBeforeItems;
    }

    /** Returns the number of requests in this entry for the hash of the current state. */
    public int marks() {
        return marks;
    }

    /** Returns the result of the garbage collection that ended with this entry; null if none did. */
    public @Nullable CollectionResult collected() {
        return collected;
    }

    /** Returns the outcomes of the requests of users without a session. */
    public List<RequestOutcome> requests() {
        return Collections.unmodifiableList(requests);
    }

    /** Returns whether waits that have lost their right may be left for later entries. */
    public boolean isRevoking() {
        return revoking;
    }

    /** Returns the bound of each refusal for a quota or a low disk. */
    public List<String> limitsReached() {
        return Collections.unmodifiableList(limitsReached);
    }

    void addLimitReached(String bound) {
        limitsReached.add(bound);
    }

    void setRevoking(boolean isRevoking) {
        revoking = isRevoking;
    }

    void addRequest(long id, Outcome outcome) {
        requests.add(new RequestOutcome(id, outcome));
    }

    void setRemaining(long items, boolean isAnythingLeft) {
        backlog = items;
        unfinished = isAnythingLeft;
    }

    void setWork(long units) {
        work = units;
    }

    void setWorkBeforeItems(long units) {
        workBeforeItems = units;
    }

    void setCollected(CollectionResult result) {
        collected = result;
    }

    void addMark() {
        marks++;
    }

    void addCompletion(SessionId session, long sequence, Outcome outcome) {
        completions.add(new Completion(session, sequence, outcome));
    }

    void addParked(SessionId session, long sequence) {
        parked.add(new ParkedCommand(session, sequence));
    }

    /** Returns the events of the current step, to be changed. */
    List<WatchEvent> openEvents() {
        return openEvents;
    }

    /** Returns the account of the history for the batch with that index. */
    long accountOf(int batch) {
        return accounts.get(batch);
    }

    void addBatch(Batch batch, long account) {
        accounts.add(account);
        batches.add(batch);
    }

    void addOpened(SessionId session) {
        opened.add(session);
    }

    void addEnded(SessionId session, SessionEnded.Reason reason) {
        ended.add(new Ended(session, reason));
    }

    void addViolation(SessionId session, String detail) {
        violations.add(new Violation(session, detail));
    }

    /** Point to which {@link #rollback} returns. */
    record Savepoint(int completions, int parked, int events) {}

    Savepoint savepoint() {
        return new Savepoint(completions.size(), parked.size(), openEvents.size());
    }

    /** Removes the outcomes, parked commands and events that were added since the savepoint. */
    void rollback(Savepoint savepoint) {
        completions.subList(savepoint.completions(), completions.size()).clear();
        parked.subList(savepoint.parked(), parked.size()).clear();
        openEvents.subList(savepoint.events(), openEvents.size()).clear();
    }
}
