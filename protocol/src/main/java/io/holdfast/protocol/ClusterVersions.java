// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.OptionsProto;
import java.util.List;
import java.util.Map;

/**
 * Versions of a cluster. One number describes the format of log entries, stores, snapshots and backups, and the
 * features of the protocol. A cluster uses a version only when all its members support it.
 */
public final class ClusterVersions {
    /** Version of entries and states that contain no version. */
    public static final int FIRST = 1;

    /** Version from which queues count their dead letters. */
    public static final int DEAD_LETTER_COUNTS = 2;

    /** Version from which the weight of stored values limits the commands and timers that read several of them. */
    public static final int VALUE_WEIGHTS = 3;

    /** Version from which the state has users, roles and tokens, and objects record their containers. */
    public static final int ACCESS_CONTROL = 4;

    /** Version that makes replicas equal whose rows were written by different releases. */
    public static final int EQUAL_REPLICAS = 5;

    /** Version from which a session may have {@link Limits#DELIVERIES_PER_SESSION} deliveries of a queue. */
    public static final int MORE_DELIVERIES = 5;

    /** Version from which the parts of the values in a command count as work. */
    public static final int COUNTED_PARTS = 5;

    /** Version from which the state counts the usage of name prefixes, and can have quotas. */
    public static final int QUOTAS = 6;

    /** Version from which a new queue continues above the item ids of deleted queues and of earlier clusters. */
    public static final int UNIQUE_ITEM_IDS = 6;

    /** Version from which copied references, handles and dead-letter queues end with the grants that they rest on. */
    public static final int REVOCABLE_SHARES = 6;

    /** Version from which values can have {@link Fingerprints}. */
    public static final int FINGERPRINTS = 6;

    /** Version from which an item leaves work for the items behind it, and deferred tasks take turns. */
    public static final int SHARED_WORK = 6;

    /** Version from which a command can be a transaction, and entries of dicts have revisions. */
    public static final int TRANSACTIONS = 7;

    /** Version from which names can have feeds, whose events are kept for watches. */
    public static final int WATCHES = 7;

    /** Version from which an entry of a dict can end with its session. */
    public static final int BOUND_ENTRIES = 7;

    /** Version from which a dict can be sorted by its keys. */
    public static final int SORTED_DICTS = 7;

    /** Version from which an item of a queue can have a delay. */
    public static final int DELAYED_ITEMS = 7;

    /** Version from which there are locks by key. */
    public static final int LOCK_TABLES = 7;

    /** Version from which a hold of a lock can have a lease. */
    public static final int LOCK_LEASES = 7;

    /** Version from which there are read/write locks. */
    public static final int READ_WRITE_LOCKS = 7;

    /** Version from which there are elections. */
    public static final int ELECTIONS = 7;

    /** Version from which a named container can have a time to live. */
    public static final int OBJECT_TTL = 7;

    /** Version from which there are sets. */
    public static final int SETS = 8;

    /** Version from which a queue counts the delayed items that have become due. */
    public static final int ADMITTED_ITEMS = 8;

    /** Version from which there are rate limiters. */
    public static final int RATE_LIMITERS = 7;

    /** Version from which a Value can have the typecode for any value, and an object can have an attachment. */
    public static final int ANY_VALUES = 8;

    /** Version from which the refusal of a step says so if its command to a list needs several entries. */
    public static final int LARGE_STEP_REFUSALS = 8;

    /** Version from which the rate of a rate limiter can change. */
    public static final int RATE_CHANGES = 9;

    /** Version from which a dead letter names its queue, and can move back to it. */
    public static final int REDRIVES = 9;

    /** Version from which an item checks each right to an object once, and the grants that it reads count as work. */
    public static final int SINGLE_CHECKS = 9;

    /** Version from which a full history drops the events of its largest user first. */
    public static final int FAIR_HISTORY = 9;

    /** Bound entries can pass from a lost session to the next one of its client. */
    public static final int KEPT_ENTRIES = 9;

    /** Version from which users take turns while timers are late. */
    public static final int FAIR_TIMERS = 9;

    /** Version from which there are sessions for single calls, request keys, and commands by name. */
    public static final int CALLS = 9;

    /** Version from which deferred tasks and items keep a share of an entry, whatever the work before them took. */
    public static final int KEPT_SHARES = 9;

    /** Version from which an entry can skip the commands of a session that earlier entries have left. */
    public static final int SKIPPED_COMMANDS = 9;

    /** Highest version that this release supports. */
    public static final int LATEST = FAIR_HISTORY;

    private ClusterVersions() {}

    /** Returns the version in a field of a message, where 0 means {@link #FIRST}. */
    public static int of(int field) {
        return Math.max(FIRST, field);
    }

    /** Returns the version that the option {@code since} of a field names; {@link #FIRST} if it has none. */
    public static int since(FieldDescriptor field) {
        return of(field.getOptions().getExtension(OptionsProto.since));
    }

    /** Returns the version that the option {@code value_since} of a value names; {@link #FIRST} if it has none. */
    public static int since(EnumValueDescriptor value) {
        return of(value.getOptions().getExtension(OptionsProto.valueSince));
    }

    /** Returns the lowest version that supports all fields and enum values in the message, at any depth. */
    public static int requiredBy(Message message) {
        int required = FIRST;
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            required = Math.max(required, since(field.getKey()));
            for (Object content : field.getValue() instanceof List<?> all ? all : List.of(field.getValue())) {
                if (content instanceof Message nested) {
                    required = Math.max(required, requiredBy(nested));
                } else if (content instanceof EnumValueDescriptor value) {
                    required = Math.max(required, since(value));
                }
            }
        }
        return required;
    }
}
