// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.WaiterRow;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Usage of the rows that all kinds share: objects, waiters and outcomes. */
public final class KernelUsage {
    static final RowUsage<ObjectRow> OBJECT = RowUsage.of(1, RowUsage.OWN, (key, object) -> bytes(object));
    static final RowUsage<Outcome> OUTCOME = new RowUsage<>(
            2,
            (key, outcome) -> inTransit(outcome.getDone()),
            (key, row) -> Tables.CHARGES.key(row.getDone().getReturnable().getObject(), RowUsage.OWN),
            List.of());
    static final RowUsage<WaiterRow> WAITER = RowUsage.of(3, RowUsage.OWN, (key, waiter) -> parked(waiter));
    /** Size up to which the value of a candidate has no usage, so that a low disk or a quota stops no election. */
    private static final int FREE_CANDIDATE_BYTES = 256;

    private KernelUsage() {}

    private static long bytes(ObjectRow object) {
        long leader = object.getKind() == Kind.KIND_ELECTION ? Limits.CANDIDATE_BYTES : 0;
        String name = object.getName().isEmpty() ? object.getFormerName() : object.getName();
        return RowUsage.OBJECT_BYTES + leader + name.getBytes(StandardCharsets.UTF_8).length;
    }

    private static long parked(WaiterRow waiter) {
        long bytes = switch (waiter.getDetailsCase()) {
            case CANDIDATE -> Math.max(0, waiter.getCandidate().getSerializedSize() - FREE_CANDIDATE_BYTES);
            case LIST -> waiter.getList().getRepeat().getTimes() > 1 ? RowUsage.ELEMENT_BYTES : 0; // it will grow
            case QUEUE, PERMITS, CONDITION, BARRIER, AWAITS_END, DETAILS_NOT_SET -> 0;
        };
        for (Value value : ParkedValues.of(waiter)) {
            bytes += RowUsage.element(value);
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
            bytes += RowUsage.element(item.getValue());
        }
        return bytes;
    }

    /** Returns the row in REPLIES of a large outcome, with the usage of the items that it omits. */
    public static Outcome withUsageOf(Outcome full, Outcome withoutContent) {
        long bytes = inTransit(full.getDone());
        if (bytes == 0) {
            return withoutContent;
        }
        Outcome.Builder row = withoutContent.toBuilder();
        row.getDoneBuilder().getReturnableBuilder().setUsageBytes(bytes);
        return row.build();
    }
}
