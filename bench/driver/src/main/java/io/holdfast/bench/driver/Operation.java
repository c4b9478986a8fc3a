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
    BARRIER,
    /** Acquires and releases the lock of a new key. */
    KEYED,
    /** Reads two entries, and changes both in a transaction if they are unchanged. */
    TRANSFER,
    /** Writes 100 bytes to an entry that has a watcher in another client. */
    WATCHED,
    /** Writes 100 bytes. One watcher in another client receives the writes of all callers. */
    FOLLOWED,
    /** Writes 100 bytes, and waits until a watcher has them. */
    WATCH,
    /** Writes 100 bytes, and waits until 100 watchers have them. */
    WATCH100,
    /** Writes 100 bytes to the one entry of all callers, and waits until 1,000 watchers have them. */
    FANOUT,
    /** Reads {@value #CACHED_KEYS} keys of a cached dict. */
    CACHED,
    /** Reads {@value #CACHED_KEYS} keys of a {@code ConcurrentHashMap}. */
    MAP,
    /** Resigns as the leader of an election, and waits until another client is elected. */
    HANDOVER,
    /** Writes 100 bytes to a random one of {@value #RANDOM_KEYS} keys. No key exists at first. */
    RANDOM;

    /** Number of keys of {@link #RANDOM}. All callers share them. */
    public static final int RANDOM_KEYS = 1_000_000;

    /** Number of keys of {@link #CACHED} and {@link #MAP}. */
    public static final int CACHED_KEYS = 1_000;

    /** Number of callers of a contended operation. */
    public static final int CONTENDERS = 16;

    /** Number of items of {@link #BULK}. */
    public static final int BULK_ITEMS = 100;

    /** Size of a value or an item. */
    public static final int VALUE_BYTES = 100;

    /** Returns whether {@value #CONTENDERS} callers share one object. */
    public boolean isContended() {
        return this == CONTENDED || this == BARRIER || this == FANOUT;
    }

    /** Returns whether the operation measures only a time, so that it has one caller. */
    public boolean hasOneCaller() {
        return this == WATCH || this == WATCH100 || this == CACHED || this == MAP || this == HANDOVER;
    }

    /** Returns the simpler operation that this one is compared with on the same cluster; otherwise this one. */
    public Operation base() {
        return switch (this) {
            case KEYED -> LOCK;
            case WATCHED, FOLLOWED -> PUT;
            case CACHED -> MAP;
            default -> this;
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
