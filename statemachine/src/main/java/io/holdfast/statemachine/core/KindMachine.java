// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Descriptor of one kind of object: everything that the state machine needs to know of the kind, beside its commands
 * and queries. All state of a machine is in the rows. Machines extend {@link TypedMachine}.
 *
 * <p>Methods that only kinds with waiters, holdings, returnable outcomes, timers or contents need throw by default.
 */
public interface KindMachine {
    /**
     * Creates the object's row.
     *
     * @return the refusal if the parameters are not valid, then nothing is written; null if the row was created
     */
    @Nullable
    CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters);

    /**
     * Removes the object's row and releases its references. It leaves contents to {@link Sweeps}, and the waiters to
     * the caller.
     *
     * @return whether the object may have waiters
     */
    boolean destroy(ApplyContext context, ObjectId object);

    /** Reports the state of a new object that has a feed, if its parameters decide it and events contain it. */
    default void recordInitialState(ApplyContext context, ObjectId object) {}

    /** Handles the deletion of the object's name, which another object may get. The object still exists. */
    default void nameDeleted(ApplyContext context, ObjectId object) {}

    /**
     * Returns the parameters that a later open must name too. Parameters that matter only when the object is created
     * are left out.
     */
    default Parameters persistentParameters(Parameters parameters) {
        return parameters;
    }

    /** Returns whether an open succeeds although it names other persistent parameters than the object has. */
    default boolean opensWithOther(ApplyContext context, ObjectId object, Parameters requested) {
        return false;
    }

    /** Adds the parameters that differ from their defaults to a text for people. */
    default void describe(Parameters parameters, ParameterText text) {}

    /** Adds the state of the object to the inspection. */
    void inspect(ReadContext context, ObjectId object, Inspection.Builder inspection);

    /** Returns whether an inspection contains values, so that the right to write is not enough for it. */
    default boolean inspectsValues() {
        return false;
    }

    /**
     * Returns whether the name of an object may have a time to live. That needs a kind that grants nothing exclusive:
     * if a held lock expired and was opened again, it would have two holders.
     */
    default boolean mayExpire() {
        return false;
    }

    /** Returns the tables that the package of the kind declares. It may also return some of {@code Tables}. */
    List<Table<?>> tables();

    // References and contents.

    /**
     * Returns a page of the objects that the object refers to, in the order of the keys of its rows. The garbage
     * collector uses it to find objects that only refer to each other.
     *
     * @param from the key to continue from; null for the first page
     * @param limit maximum number of rows to read
     */
    default ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        return ReferencePage.EMPTY;
    }

    /** Releases the contents of an unreachable object, as if they were cleared. This breaks the cycle that it is in. */
    default void releaseContents(ApplyContext context, ObjectId object) {}

    /**
     * Removes rows of contents that no object has any more.
     *
     * @param number the number under which the rows are kept
     * @param from the key to continue from; null for the first call
     * @param limit maximum number of rows to remove
     */
    default SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        throw new IllegalStateException("no kind sweeps " + contents);
    }

    // Waiters.

    /** Ends a wait for an existing object without a grant: removes the waiter and applies the consequences. */
    default void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        throw new IllegalStateException("the " + waiter.object() + " has no waiters");
    }

    /**
     * Cancels a wait at the request of its session.
     *
     * @return whether the wait was cancelled; false if its outcome was decided before, or if the command must wait on
     *     because it cannot return without what it waits for
     */
    default boolean cancelWait(ApplyContext context, Waiter waiter) {
        endWait(context, waiter, Waiter.End.CANCELLED);
        return true;
    }

    /**
     * Continues to serve the waiters of the object, after an earlier entry ran out of work ({@link
     * ApplyContext#serveLater}).
     */
    default void serveWaiters(ApplyContext context, ObjectId object) {
        throw new IllegalStateException("the " + object + " has no waiters");
    }

    /** Derives from a waiter what the first release did not store for it. The object may be deleted. */
    default void restoreWaiter(ApplyContext context, Waiter waiter) {}

    // Sessions and timers.

    /**
     * Frees what an ending session holds of the object.
     *
     * @param expired whether the session expired; otherwise it was closed
     * @return whether everything is free; if not, this is called again with a later entry
     */
    default boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        throw new IllegalStateException("sessions hold nothing of the " + object);
    }

    /** Returns whether sessions hold nothing of an object but entries that end with them. Such a session may rest. */
    default boolean hasOnlyBoundEntries() {
        return false;
    }

    /** Handles the acknowledgement of a returnable outcome: what it granted belongs to the session for good. */
    default void acknowledged(ApplyContext context, ObjectId object, SessionId session, Returnable granted) {}

    /**
     * Takes back what a returnable outcome granted to an ending session, whose client has not acknowledged the outcome.
     */
    default void takeBack(ApplyContext context, ObjectId object, SessionId session, Reply reply) {
        throw new IllegalStateException("no outcome grants anything of the " + object);
    }

    /** Handles the expiry of the timer that the object armed for itself. */
    default void onTimer(ApplyContext context, ObjectId object) {
        throw new IllegalStateException("the " + object + " arms no timer");
    }

    /**
     * Handles the expiry of a timer that the object armed for one of its parts. It is not called for a deleted object.
     *
     * @param ticket the revision that identifies the part; no waiter of the object has it
     */
    default void onTimer(ApplyContext context, ObjectId object, long ticket) {
        throw new IllegalStateException("the " + object + " has no waiter with the ticket " + ticket);
    }
}
