// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.util.Locale;

/** Measured operation. Each caller has its own object, unless the operation is contended. */
public enum Operation {
    /** Acquires and releases a lock. */
    LOCK,
    /** Acquires and releases a permit. */
    SEMAPHORE,
    /** Increments a counter. */
    ADD,
    /** Writes 100 bytes. */
    PUT,
    /** Reads 100 bytes with the strongest guarantee of the system. */
    READ,
    /** Reads 100 bytes that may be stale. */
    STALE,
    /** Puts an item into a queue, and takes it. */
    QUEUE,
    /** Puts {@value #BULK_ITEMS} items into a queue, and takes them. */
    BULK,
    /** Acquires and releases the one lock of all callers. */
    CONTENDED,
    /** Passes the one barrier of all callers. */
    BARRIER;

    /** Number of callers of a contended operation. */
    public static final int CONTENDERS = 16;

    /** Number of items of {@link #BULK}. */
    public static final int BULK_ITEMS = 100;

    /** Size of a value or an item. */
    public static final int VALUE_BYTES = 100;

    /** Returns whether {@value #CONTENDERS} callers share one object. */
    public boolean isContended() {
        return this == CONTENDED || this == BARRIER;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
