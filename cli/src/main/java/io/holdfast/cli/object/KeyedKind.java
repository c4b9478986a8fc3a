// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.inspect.ObjectKind;

/** Kinds in which the KEY of {@code get}, {@code set} and {@code delete} selects an element. */
enum KeyedKind {
    DICT,
    NAMESPACE,
    LIST,
    ARRAY,
    NONE;

    static KeyedKind of(ObjectKind kind) {
        return switch (kind) {
            case DICT -> DICT;
            case NAMESPACE -> NAMESPACE;
            case LIST -> LIST;
            case ARRAY -> ARRAY;
            case LOCK, RLOCK, READ_WRITE_LOCK, LOCK_TABLE, CONDITION, ELECTION, SEMAPHORE, RATE_LIMITER -> NONE;
            case BARRIER, EVENT, LATCH, VALUE, QUEUE, SET, UNKNOWN -> NONE;
        };
    }
}
