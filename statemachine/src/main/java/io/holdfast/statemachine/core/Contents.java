// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Kind;

/**
 * Rows that an object keeps under a number of their own. The object can leave all of them behind at once, and later
 * entries remove them ({@link Sweeps}).
 */
public enum Contents {
    /** Entries of a dict, or elements of a set. */
    DICT(1, Kind.KIND_DICT),
    /** Nodes of a list's tree. */
    LIST(2, Kind.KIND_LIST),
    /** Items of a queue, and the other references that it had when it was deleted. */
    QUEUE(3, Kind.KIND_QUEUE),
    /** Deliveries of a queue. */
    QUEUE_DELIVERIES(4, Kind.KIND_QUEUE),
    /** Attributes of a namespace. */
    NAMESPACE(5, Kind.KIND_NAMESPACE),
    /** Chunks of an array. */
    ARRAY(6, Kind.KIND_ARRAY),
    /** Permits that sessions hold of a semaphore, under the id of the semaphore. */
    SEMAPHORE_HOLDERS(7, Kind.KIND_SEMAPHORE),
    /** Sessions that have deliveries of a queue, under the id of the queue. */
    QUEUE_CONSUMERS(8, Kind.KIND_QUEUE),
    /** Rounds of a barrier. */
    BARRIER_ROUNDS(9, Kind.KIND_BARRIER),
    /** Attachment of a deleted object of any kind, and the content of a Value that stores any value. */
    SINGLE_VALUES(90, Kind.KIND_VALUE),
    /** Keys of a lock table, under the id of the table. */
    LOCK_KEYS(14, Kind.KIND_LOCK_TABLE),
    /** Keys of the entries of a dict that end with a session. */
    DICT_BINDINGS(75, Kind.KIND_DICT),
    /** Sessions that have such entries, under the id of the dict. */
    DICT_HOLDERS(76, Kind.KIND_DICT),
    /** Delayed items of a queue, and their tickets. */
    QUEUE_DELAYED(77, Kind.KIND_QUEUE),
    /** Read grants of a read/write lock that was deleted, or released by force. */
    READ_GRANTS(15, Kind.KIND_READ_WRITE_LOCK),
    /** Buckets of a rate limiter, with their timers. */
    BUCKETS(17, Kind.KIND_RATE_LIMITER);

    private final int number;
    private final Kind kind;

    Contents(int number, Kind kind) {
        this.number = number;
        this.kind = kind;
    }

    /** Returns the number that keys contain. It never changes. */
    long number() {
        return number;
    }

    /** Returns the kind whose machine removes the rows. */
    Kind kind() {
        return kind;
    }

    static Contents of(long number) {
        for (Contents each : values()) {
            if (each.number == number) {
                return each;
            }
        }
        throw new IllegalStateException("no contents have the number " + number);
    }
}
