// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.usage.UsageLedger;

/**
 * Context of the log entry that is being applied, with the parts of the state machine that all kinds share. It is the
 * only way for a kind to read and write rows, to park commands, to grant waits and to arm timers.
 */
public final class ApplyContext extends EntryContext {
    private final KindRegistry kinds;

    // These parts call no machine, and do not depend on the ones below.
    private final Sessions sessions = new Sessions(this);
    private final Guards guards = new Guards(this);
    private final Timers timers = new Timers(this);
    private final UsageLedger usage;
    private final Feeds feeds = new Feeds(this);
    private final Events events = new Events(this, feeds);

    // These call each other and the machines: the end of a wait may delete an object, which ends further waits.
    private final Replies replies = new Replies(this);
    private final RequestKeys requestKeys = new RequestKeys(this);
    private final ReturnableOutcomes returnables = new ReturnableOutcomes(this);
    private final ObjectRegistry objects = new ObjectRegistry(this);
    private final Handles handles = new Handles(this);
    private final ReferenceCounts references = new ReferenceCounts(this);
    private final GarbageCollector garbage = new GarbageCollector(this);
    private final Sweeps sweeps = new Sweeps(this);
    private final WaiterQueues waiters = new WaiterQueues(this);
    private final AccessControl access = new AccessControl(this);
    private final DeferredWork deferred = new DeferredWork(this);
    private final Transactions transactions = new Transactions(this);

    ApplyContext(Rows rows, KindRegistry kinds) {
        super(rows);
        this.kinds = kinds;
        this.usage = new UsageLedger(this, kinds.tables(), access::policy);
    }

    /** Returns the sessions and what they hold. */
    public Sessions sessions() {
        return sessions;
    }

    /** Returns the names of objects. */
    public ObjectRegistry objects() {
        return objects;
    }

    /** Returns the handles of sessions. */
    public Handles handles() {
        return handles;
    }

    /** Returns the reference counts of objects. */
    public ReferenceCounts references() {
        return references;
    }

    /** Returns the contents that later entries remove. */
    public Sweeps sweeps() {
        return sweeps;
    }

    /** Returns the parked commands. */
    public WaiterQueues waiters() {
        return waiters;
    }

    /** Returns the checks of fencing tokens. */
    public Guards guards() {
        return guards;
    }

    /** Returns the checks of rights. */
    public AccessControl access() {
        return access;
    }

    /** Returns the timers, which fire in log time. */
    public Timers timers() {
        return timers;
    }

    /** Returns the outcomes whose grants return to their objects unless the client acknowledges them. */
    public ReturnableOutcomes returnables() {
        return returnables;
    }

    /** Returns the usage of objects. */
    public UsageLedger usage() {
        return usage;
    }

    /** Returns the runner of transactions. */
    public Transactions transactions() {
        return transactions;
    }

    /** Returns the names and prefixes whose events are kept. */
    public Feeds feeds() {
        return feeds;
    }

    /** Returns the recorder of the changes that watches report. */
    public Events events() {
        return events;
    }

    /** Returns the outcomes of single calls. */
    public RequestKeys requestKeys() {
        return requestKeys;
    }

    Replies replies() {
        return replies;
    }

    GarbageCollector garbage() {
        return garbage;
    }

    DeferredWork deferred() {
        return deferred;
    }

    /** Returns the machine of the kind. */
    KindMachine machine(Kind kind) {
        return kinds.of(kind);
    }

    KindRegistry kinds() {
        return kinds;
    }

    /** Lets a later entry continue to serve the waiters of the object ({@link KindMachine#serveWaiters}). */
    public void serveLater(ObjectId object) {
        deferred.serveLater(object);
    }

    /**
     * Returns whether the waiters of the object may be served now. During the steps of a transaction they may not,
     * because a later step would see the commands of other sessions. {@link KindMachine#serveWaiters} then follows the
     * last step. Each loop that a step can reach asks before it serves its first waiter.
     */
    public boolean mayServe(ObjectId object) {
        return transactions.mayServe(object);
    }
}
