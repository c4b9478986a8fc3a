// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.rows.WaitQueue;

/**
 * Waiters that one command wakes together, such as those of an event. The object's row stores both components.
 *
 * <p>The command decides the outcome of all current waiters at once. If there are many, later entries complete the
 * rest. A woken waiter succeeds even if the object changes, or its wait times out or is cancelled meanwhile.
 *
 * @param waiters the queue of the object
 * @param wokenTo the greatest ticket that is woken: the revision of the last command that woke waiters
 */
public record Broadcast(WaitQueue waiters, long wokenTo) {
    /** Returns whether the waiter is woken and only waits for its outcome. */
    public boolean isWoken(Waiter waiter) {
        return waiter.ticket() <= wokenTo;
    }

    /** Completes woken waiters within the budget of the entry, and returns the remaining queue. */
    public WaitQueue completeWoken(ApplyContext context, ObjectId object) {
        WaitQueue rest = waiters;
        Waiter next = context.waiters().first(object, rest);
        while (next != null && isWoken(next)) {
            rest = context.waiters().grant(rest, next, CommandOutcome.acknowledged());
            next = context.waiters().first(object, rest);
            if (next != null && isWoken(next) && !context.mayContinue()) {
                context.serveLater(object);
                break;
            }
        }
        return rest;
    }

    /** Ends one wait, and returns the remaining queue. */
    public WaitQueue endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        return isWoken(waiter) && end != Waiter.End.SESSION_ENDED
                ? context.waiters().grant(waiters, waiter, CommandOutcome.acknowledged())
                : context.waiters().end(waiters, waiter, end);
    }
}
