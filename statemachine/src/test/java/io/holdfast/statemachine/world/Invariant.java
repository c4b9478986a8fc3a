// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

/** Invariant that must hold after every step of a world. */
public enum Invariant {
    /** A command takes effect once. A resent command gets its first outcome, and nothing else is reported. */
    EXACTLY_ONCE,
    /** Commands, queries and objects behave as SEMANTICS.md defines. */
    SEMANTICS,
    /** A transaction takes effect as a whole. If it is refused, it changes nothing and ends no wait. */
    ATOMIC,

    /** A command is refused if its user lacks a right for it, and not otherwise. */
    RIGHTS,

    /** A lock has at most one owner. */
    ONE_OWNER,
    /** The token of a grant is greater than the tokens of all earlier grants of all locks. */
    TOKENS_GROW,
    /** A command with a stale token is refused. */
    GUARDS,
    /** Waiters are served in the order in which they parked. */
    FIFO,
    /** No command waits while its grant is possible. */
    NO_LOST_WAKE_UP,
    /** An acquire that would be a deadlock is refused, and no other one is. */
    DEADLOCKS,
    /** No permit is lost or duplicated. */
    PERMITS_CONSERVED,
    /** No item of a queue is lost or duplicated. */
    ITEMS_CONSERVED,
    /** A barrier counts only parties whose sessions are open. */
    ONLY_THE_LIVING,
    /** The effects of a command have a fixed order, which does not depend on hashes. */
    FIXED_ORDER,
    /**
     * A timer fires with the first entry at or after its deadline that has work for it, in the order of the deadlines.
     */
    TIMERS,
    /** An ended session or a deleted object leaves no rows behind. */
    NOTHING_LEFT,
    /**
     * Reachable objects are not collected. Objects that were unreachable when a collection began are deleted when it
     * ends.
     */
    GARBAGE,
    /** An entry does not exceed its work budget by more than one step. */
    BOUNDED,
    /** Rows are consistent: counters with rows, links of queues, timers with waiters. */
    CONSISTENT_ROWS,
    /** The usage of each name and prefix equals a recount of the rows. */
    USAGE,
    /** The events of an object with a feed are its changes: with an earlier state, they give the current one. */
    EVENTS,
    /** A watch gets each event after its position once, in order and in whole batches, or it ends with a reason. */
    WATCHES,
    /** Replicas of the log have the same state, byte for byte, and report the same outcomes. */
    SAME_STATE,
    /** No machine throws an unexpected exception, and no entry fails. */
    NO_FAULT
}
