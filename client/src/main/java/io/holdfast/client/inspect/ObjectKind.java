// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

/** Kind of a shared object. The constants have the names of the protocol. */
public enum ObjectKind {
    LOCK,
    RLOCK,
    CONDITION,
    SEMAPHORE,
    EVENT,
    LATCH,
    BARRIER,
    VALUE,
    DICT,
    QUEUE,
    LIST,
    NAMESPACE,
    ARRAY,
    /** A kind that this client does not support, because the cluster is newer. */
    UNKNOWN,
    LOCK_TABLE,
    ELECTION,
    RATE_LIMITER,
    READ_WRITE_LOCK,
    SET
}
