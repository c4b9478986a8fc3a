// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

/**
 * Limits that are the same for all clusters. The state machine enforces some of them, so these must be equal on all
 * nodes. Others are the ranges of settings in the configuration.
 */
public final class Limits {
    /** Version of the protocol that this release supports. */
    public static final int PROTOCOL_VERSION = 1;

    /** Maximum length of an object's name, in bytes of UTF-8. */
    public static final int NAME_BYTES = 512;
    /** Maximum length of a client name or host name, in bytes of UTF-8. */
    public static final int CLIENT_NAME_BYTES = 256;
    /** Maximum number of commands that wait for one object. */
    public static final int WAITERS_PER_OBJECT = 100_000;
    /** Maximum number of commands of one session without an outcome, including waiting commands. */
    public static final int COMMANDS_PER_SESSION = 8_192;
    /** Maximum number of waiting commands of one session. */
    public static final int WAITS_PER_SESSION = 100_000;
    /** Number of waiting commands of a session from which on the server reports each one as parked. */
    public static final int UNREPORTED_WAITS = 256;
    /**
     * Maximum number of outcomes of one session that the client has not acknowledged. All waiting commands may complete
     * at the same time.
     */
    public static final int OUTCOMES_PER_SESSION = 2 * COMMANDS_PER_SESSION + WAITS_PER_SESSION;
    /** Maximum bytes of outcomes that the sessions of one user have not acknowledged, in a cluster with quotas. */
    public static final long OUTCOME_BYTES_PER_USER = 1L << 30;
    /** Bytes of such outcomes that each session may have, even if its user is at the limit. */
    public static final long OUTCOME_BYTES_PER_SESSION = 1L << 20;
    /** Maximum number of anonymous objects to which one session has handles. */
    public static final int HANDLES_PER_SESSION = 100_000;
    /** Maximum number of objects in which one session holds locks, permits, deliveries or actions. */
    public static final int HOLDINGS_PER_SESSION = 100_000;
    /** Maximum length of a key of a lock table, in bytes of UTF-8. */
    public static final int LOCK_KEY_BYTES = 512;
    /** Maximum number of keys of one lock table that are held, awaited or closed. */
    public static final int KEYS_PER_TABLE = 1_000_000;
    /** Maximum number of keys of a lock table that an inspection lists. */
    public static final int INSPECTED_KEYS = 100;
    /** Maximum number of waiters of a condition that one command notifies, unless it notifies all. */
    public static final int NOTIFIED_AT_ONCE = 1_000;
    /** Maximum number of ranges of waiters that leave a barrier; above it, the barrier takes no new waiters. */
    public static final int BARRIER_LEAVES = 64;
    /** Maximum number of owners that hold the read lock of one read/write lock. */
    public static final int READERS_PER_LOCK = 100_000;
    /** Maximum length of a key of a rate limiter, in bytes of UTF-8. */
    public static final int LIMITER_KEY_BYTES = 512;
    /** Maximum number of keys of one rate limiter whose buckets are not full. */
    public static final int KEYS_PER_LIMITER = 1_000_000;
    /** Maximum of a rate limiter's period, of the time to fill a bucket, and of a delay, in days. */
    public static final int LIMITER_DAYS = 365;
    /** Maximum number of waiters that an inspection lists. */
    public static final int INSPECTED_WAITERS = 100;
    /** Maximum number of open cursors of one session. */
    public static final int CURSORS_PER_SESSION = 16;
    /** Maximum number of values in one command. */
    public static final int BULK_VALUES = 10_000;
    /**
     * Maximum number of dict entries that one command writes. The state machine first reads each of them. The log of an
     * older release may contain commands with {@link #BULK_VALUES} entries; they are applied in the same way.
     */
    public static final int UPDATE_ENTRIES = 5_000;
    /** Maximum number of items that one command takes from a queue, even if it requests more. */
    public static final int TAKEN_AT_ONCE = 4_000;

    /** Maximum number of conditions of a transaction, and of steps in each of its branches. */
    public static final int TRANSACTION_STEPS = 128;

    /** Maximum size of the results of a transaction's steps, in bytes. */
    public static final int TRANSACTION_RESULT_BYTES = 2 << 20;

    /** Maximum work of a transaction, in the units of an entry's budget. */
    public static final int TRANSACTION_WORK = 50_000;

    /** Maximum number of outcomes that one command acknowledges. */
    public static final int ACKNOWLEDGED_PER_COMMAND = 8_192;
    /** Outcomes of a lost session that a Hello reports. The Hello must fit into the data allowed before a login. */
    public static final int LOST_RECEIVED = 32_768;
    /** Tags of bound entries that pass from a lost session to the next one. */
    public static final int KEPT_TAGS = 1_024;
    /** Maximum number of references to objects in all values that one command stores. */
    public static final int REFERENCES_PER_COMMAND = 4_096;
    /** Maximum number of deliveries of one queue that one session has; 4,000 before cluster version 5. */
    public static final int DELIVERIES_PER_SESSION = 10_000;
    /**
     * Approximate maximum size of these deliveries in bytes.
     */
    public static final long DELIVERY_BYTES_PER_SESSION = 32L << 20;
    /** Maximum number of elements of a list that one command moves or reads. */
    public static final int LIST_REARRANGED = 1_000_000;
    /** Maximum bytes of elements of a list that one command moves or reads. */
    public static final int LIST_REARRANGED_BYTES = 64 << 20;
    /** Number of elements above which a command to a list is processed in pieces. */
    public static final int LIST_PIECE = 2_000;
    /** Bytes of elements above which a command to a list is processed in pieces. */
    public static final int LIST_PIECE_BYTES = 128 << 10;
    /** Maximum number of rows that a query may request for a page. */
    public static final int PAGE_ROWS = 10_000;
    /** Weight in bytes after which a page takes no further row. */
    public static final int PAGE_BYTES = 1 << 20;
    /** Maximum number of cells in a page of an array: each cell has at most ten bytes. */
    public static final int PAGE_CELLS = PAGE_BYTES / 10;
    /** Maximum distance between the first and the last cell that one message reads or writes. */
    public static final int ARRAY_SPAN = 1 << 20;
    /** Number of cells of an array that an inspection contains. */
    public static final int INSPECTED_CELLS = 100;
    /**
     * Maximum nesting depth of a value, including the value itself. Each nested map adds three levels of protobuf
     * messages, and protobuf's parsers accept 100 levels. So 13 levels remain for the frames around a value.
     */
    public static final int VALUE_DEPTH = 30;

    /**
     * Maximum number of parts of a value: elements of lists, and keys and values of maps, at any depth. A command that
     * stores several values has this limit for their sum.
     */
    public static final int VALUE_PARTS = 131_072;

    /** Maximum weight of the stored values that one command replaces, acknowledges or returns, in bytes. */
    public static final int WEIGHT_PER_COMMAND = 8 << 20;

    /** Default and maximum of {@code limits.value-bytes}. */
    public static final int VALUE_BYTES = 1 << 20;
    /** Maximum size of a dict's key, in bytes. */
    public static final int KEY_BYTES = 64 << 10;
    /** Maximum size of the key prefix of a watch, in bytes of UTF-8. */
    public static final int KEY_PREFIX_BYTES = 512;
    /** Maximum size of the encoded value of a candidate in an election, in bytes. */
    public static final int CANDIDATE_BYTES = 4 << 10;

    /** Maximum size of the encoded attachment of an object, in bytes. */
    public static final int ATTACHMENT_BYTES = 64 << 10;
    /** Maximum size of a frame of a session's stream, in bytes. */
    public static final int FRAME_BYTES = 3 << 20;

    /** Maximum size of all users, roles and tokens, in bytes. */
    public static final int ACCESS_BYTES = 512 << 10;

    /** Maximum number of prefixes with a quota. */
    public static final int QUOTAS = 1_000;

    /** Maximum number of feeds of a cluster. */
    public static final int FEEDS = 10_000;
    /** Maximum number of feeds that one user has created, in a cluster with authentication. */
    public static final int FEEDS_PER_USER = 1_000;
    /** Log time after its last renewal at which a feed ends, in nanoseconds: ten minutes. */
    public static final long FEED_TTL_NANOS = 600_000_000_000L;
    /** Maximum size of the events of all feeds, in bytes. Those of the largest user are removed first. */
    public static final long HISTORY_BYTES = 64L << 20;
    /** Log time after which an event is removed, in nanoseconds: five minutes. */
    public static final long HISTORY_NANOS = 300_000_000_000L;

    /** Maximum number of grants of one role. */
    public static final int GRANTS_PER_ROLE = 256;

    /** Maximum number of roles of one user. */
    public static final int ROLES_PER_USER = 16;

    /** Log time for which a request key is kept after its outcome, in nanoseconds: two minutes. */
    public static final long REQUEST_KEY_NANOS = 120_000_000_000L;

    /** Maximum size of the request keys of one user with their outcomes, in bytes. */
    public static final long REQUEST_KEY_BYTES = 256L << 20;

    private Limits() {}
}
