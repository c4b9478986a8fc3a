// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.access.ObjectRights;
import io.holdfast.statemachine.rows.ArrayChunkRow;
import io.holdfast.statemachine.rows.ArrayRow;
import io.holdfast.statemachine.rows.BucketRow;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.rows.NamespaceAttributeRow;
import io.holdfast.statemachine.rows.NamespaceRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.ValueRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defines how many bytes of usage a row has, and for which object. The bytes are not those of the encoded row: a value
 * has the same usage in each place of a queue, and counters in a row have none. So a command that only moves a value
 * never grows.
 */
final class UsageRules {
    /** Part of an object with all rows that are not in other parts. */
    static final int OWN = 0;
    /** Part with the entries, attributes or items that are kept under one number. */
    static final int CONTENTS = 1;
    /** Part with the deliveries of a queue. */
    static final int DELIVERIES = 2;

    /** Tables whose rows have usage or name parts. Each table comes after the one that names its part. */
    static final List<Table<?>> TABLES = List.of(
            Tables.OBJECTS,
            Tables.REPLIES,
            Tables.WAITERS,
            Tables.DICTS,
            Tables.SETS,
            Tables.DICT_ENTRIES,
            Tables.QUEUES,
            Tables.QUEUE_ITEMS,
            Tables.QUEUE_DELIVERIES,
            Tables.LISTS,
            Tables.NAMESPACES,
            Tables.NAMESPACE_ATTRIBUTES,
            Tables.ARRAYS,
            Tables.ARRAY_CHUNKS,
            Tables.SINGLE_VALUES,
            Tables.QUEUE_DELAYED,
            Tables.BUCKETS);

    private static final long OBJECT_BYTES = 256;
    private static final long ELEMENT_BYTES = 32;
    /** Minimum size of a value, which all numbers of 64 bits fit. So a counter does not grow with its digits. */
    private static final int LEAST_VALUE_BYTES = 16;
    /** Cells of the first chunk of an array. They count from its creation, so a short array never grows. */
    private static final int FIRST_CELLS = 1_024;
    /** Size up to which the value of a candidate has no usage, so that a low disk or a quota stops no election. */
    private static final int FREE_CANDIDATE_BYTES = 256;

    private UsageRules() {}

    /** Returns the usage of a row; 0 for null. */
    static long bytes(Key key, @Nullable MessageLite row) {
        if (row instanceof Outcome outcome) {
            return inTransit(outcome.getDone());
        } else if (row instanceof DictEntryRow entry) {
            return key.lengthAfter(1) + entry.getOriginalBytes() + bytes(entry.getValue());
        } else if (row instanceof QueueItemRow item) {
            return bytes(item.getValue());
        } else if (row instanceof ValueRow single) {
            return bytes(single.getValue());
        } else if (row instanceof WaiterRow waiter) {
            return parked(waiter);
        } else if (row instanceof ListRow list) {
            return bytes(list);
        } else if (row instanceof NamespaceAttributeRow attribute) {
            return key.lengthAfter(1) + bytes(attribute.getValue());
        } else if (row instanceof ArrayChunkRow chunk) {
            return key.number(1) == 0 ? 0 : (long) Long.BYTES * chunk.getCellsCount();
        } else if (row instanceof ArrayRow array) {
            return Long.BYTES * Math.min(array.getLength(), FIRST_CELLS);
        } else if (row instanceof BucketRow) {
            return 2 * (ELEMENT_BYTES + key.lengthAfter(1)); // its timer has the key too
        } else if (row instanceof ObjectRow object) {
            long leader = object.getKind() == Kind.KIND_ELECTION ? Limits.CANDIDATE_BYTES : 0;
            return OBJECT_BYTES + leader + ObjectRights.nameOf(object).getBytes(StandardCharsets.UTF_8).length;
        }
        return 0;
    }

    /** Returns the usage of the elements of a list. */
    static long bytes(ListRow list) {
        return list.getBytes() + ELEMENT_BYTES * list.getSize();
    }

    private static long bytes(Value value) {
        return ELEMENT_BYTES + Math.max(LEAST_VALUE_BYTES, value.getSerializedSize());
    }

    private static long parked(WaiterRow waiter) {
        if (waiter.hasCandidate()) {
            return Math.max(0, waiter.getCandidate().getSerializedSize() - FREE_CANDIDATE_BYTES);
        }
        long bytes = waiter.getList().getRepeat().getTimes() > 1 ? ELEMENT_BYTES : 0; // it is going to grow
        for (Value value : ParkedValues.of(waiter)) {
            bytes += bytes(value);
        }
        return bytes;
    }

    /** Returns the usage of the taken items that return to their queue unless the client acknowledges the reply. */
    private static long inTransit(Reply reply) {
        if (reply.getReturnable().getItems() == 0) {
            return 0;
        }
        long bytes = reply.getReturnable().getUsageBytes();
        for (QueueItem item : reply.getQueue().getItems().getItemsList()) {
            bytes += bytes(item.getValue());
        }
        return bytes;
    }

    /** Returns the row in REPLIES of a large outcome, with the usage of the items that it omits. */
    static Outcome withUsageOf(Outcome full, Outcome withoutContent) {
        long bytes = inTransit(full.getDone());
        if (bytes == 0) {
            return withoutContent;
        }
        Outcome.Builder row = withoutContent.toBuilder();
        row.getDoneBuilder().getReturnableBuilder().setUsageBytes(bytes);
        return row.build();
    }

    /** Returns the key in CHARGES of the part to which a row belongs. */
    static Key chargeOf(Table<?> table, Key key, MessageLite row) {
        if (row instanceof Outcome outcome) {
            return Tables.CHARGES.key(outcome.getDone().getReturnable().getObject(), OWN);
        }
        boolean isContents = table == Tables.DICT_ENTRIES
                || table == Tables.QUEUE_ITEMS
                || table == Tables.QUEUE_DELAYED
                || table == Tables.NAMESPACE_ATTRIBUTES;
        return Tables.CHARGES.key(
                key.number(0), isContents ? CONTENTS : table == Tables.QUEUE_DELIVERIES ? DELIVERIES : OWN);
    }

    /** Returns the number under which the row of an object keeps a part; 0 if it names no such part. */
    static long numberOf(@Nullable MessageLite row, int part) {
        if (row instanceof QueueRow queue) {
            return part == CONTENTS ? queue.getContents() : queue.getDeliveries();
        } else if (part == CONTENTS && row instanceof DictRow dict) {
            return dict.getContents();
        }
        return part == CONTENTS && row instanceof NamespaceRow namespace ? namespace.getContents() : 0;
    }
}
