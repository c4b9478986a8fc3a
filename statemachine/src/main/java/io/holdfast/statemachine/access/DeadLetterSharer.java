// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.QueueRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shares the objects in items that move to a dead-letter queue. They keep the bases that they had in their queue. */
public final class DeadLetterSharer implements Sharer {
    private final ObjectRights rights;
    private final long queue;
    private final long deadLetter;
    private final List<Basis> ofMove;

    private DeadLetterSharer(ObjectRights rights, long queue, long deadLetter, List<Basis> ofMove) {
        this.rights = rights;
        this.queue = queue;
        this.deadLetter = deadLetter;
        this.ofMove = ofMove;
    }

    /**
     * Returns the sharer for the dead letters of a queue; null if they may not move. They move by the rights of the
     * queue's creator, or else by those of the consumer, which could also take them and put them there.
     *
     * @param consumer the rights of the session that returns the items
     */
    public static @Nullable Sharer of(ObjectRights consumer, long queue, QueueRow row) {
        Bases bases = new Bases(consumer);
        if (bases.hold(row.getDeadLetterBasesList())) {
            return new DeadLetterSharer(consumer, queue, row.getDeadLetter(), row.getDeadLetterBasesList());
        }
        List<Basis> from = consumer.bases(Right.RIGHT_WRITE, queue);
        List<Basis> to = consumer.bases(Right.RIGHT_WRITE, row.getDeadLetter());
        return from == null || to == null
                ? null
                : new DeadLetterSharer(consumer, queue, row.getDeadLetter(), bases.toStore(from, to));
    }

    @Override
    public @Nullable List<Basis> share(long object, ObjectRow.Builder row) {
        Bases bases = new Bases(rights);
        // Later containers may have displaced the queue, and its bases with it.
        boolean areBasesLost =
                row.getSharesCount() > 0 && !row.getContainersList().contains(queue);
        return areBasesLost || ObjectRights.passesRights(row, deadLetter, bases)
                ? null
                : bases.toStore(Bases.ofContainer(row.getSharesList(), queue), ofMove);
    }
}
