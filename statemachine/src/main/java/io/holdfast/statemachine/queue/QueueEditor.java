// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueueItems;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.access.Sharer;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ReturnableOutcomes;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes one queue while a command is applied. It keeps the row of the queue, the rows of the items and the references
 * consistent.
 *
 * <p>The order of an item never changes, so that an item that comes back is at its former place. References are
 * released after the rows are written ({@link #settle}), because that may delete other objects, and this one too.
 */
final class QueueEditor {
    /** Rows that are read at once. */
    private static final int CHUNK_ROWS = 100;

    final ApplyContext context;
    final ObjectId object;
    /** Row of the queue, with the changes so far. */
    final QueueRow.Builder row;

    private final QueueRow before;
    private final QueueDeliveries deliveries;
    private final QueueWaiters waits;
    private final List<Released> released;
    /** Returns the sharer for dead letters; null if the rights do not let them move. */
    private Supplier<@Nullable Sharer> deadLetters = () -> Sharer.UNCONDITIONAL;

    /**
     * Reference that the queue does not hold any more.
     *
     * @param taker the session that has taken the value with the reference; null if none has
     */
    private record Released(ObjectId reference, @Nullable SessionId taker) {}

    QueueEditor(ApplyContext context, ObjectId object, QueueRow row) {
        this(context, object, row, new ArrayList<>());
    }

    private QueueEditor(ApplyContext context, ObjectId object, QueueRow row, List<Released> released) {
        this.context = context;
        this.object = object;
        this.row = row.toBuilder();
        this.before = row;
        this.deliveries = new QueueDeliveries(this);
        this.waits = new QueueWaiters(this);
        this.released = released;
    }

    static QueueEditor require(ApplyContext context, ObjectId object) {
        return new QueueEditor(context, object, context.rows().require(Tables.QUEUES, key(object)));
    }

    QueueDeliveries deliveries() {
        return deliveries;
    }

    QueueDelays delays() {
        return new QueueDelays(this);
    }

    QueueWaiters waits() {
        return waits;
    }

    /** Serves the waiters that can be served now, writes all changes, and releases references. */
    void settle() {
        waits.serve();
        write();
        for (Released each : released) {
            release(each);
        }
    }

    private void release(Released each) {
        SessionId taker = each.taker();
        if (taker == null) {
            context.references().release(each.reference());
        } else {
            context.references().handOver(each.reference(), taker);
        }
    }

    private void write() {
        context.write(Tables.QUEUES, object, row.build());
        if (row.getSize() != before.getSize()
                || row.getLastOrder() != before.getLastOrder()
                || row.getUnfinished() != before.getUnfinished()
                || row.getState() != before.getState()) { // a change of the waiters alone is no event
            context.events().changed(object);
        }
    }

    // Items.

    boolean hasRoomFor(int values) {
        return row.getMaxsize() == 0 || row.getDelayed() + row.getSize() + values <= row.getMaxsize();
    }

    /** Adds the references of a value that the queue stores, or that a parked put command will store. */
    void retain(Value value) {
        context.references().retainAll(value);
    }

    /** Releases the references of a value after all rows are written. */
    void releaseLater(Value value) {
        ValueRules.references(value).forEach(reference -> released.add(new Released(reference, null)));
    }

    /**
     * Hands the references of a value over to a session, which has taken the value for good, after all rows are
     * written.
     */
    void handOver(Value value, SessionId taker) {
        handOver(ValueRules.references(value), taker);
    }

    private void handOver(List<ObjectId> references, SessionId taker) {
        references.forEach(reference -> released.add(new Released(reference, taker)));
    }

    /** Adds the values of a put, whose references are counted already, and returns its outcome. */
    CommandOutcome add(QueuePut put) {
        if (put.getDelayNanos() != 0) {
            return delays().put(put.getValuesList(), put.getDelayNanos());
        }
        append(put.getValuesList());
        return CommandOutcome.acknowledged();
    }

    /** Adds values, whose references are counted already, at the end of the queue. */
    void append(List<Value> values) {
        append(values, 0);
    }

    private void append(List<Value> values, long origin) {
        for (Value value : values) {
            row.setLastOrder(row.getLastOrder() + 1);
            insert(
                    row.getLastOrder(),
                    QueueItemRow.newBuilder().setValue(value).setOrigin(origin).build());
        }
        row.setUnfinished(row.getUnfinished() + values.size());
    }

    private void insert(long order, QueueItemRow item) {
        context.rows().insertUnread(QueueTables.QUEUE_ITEMS, itemKey(order), item); // the order is unique
        row.setHead(row.getSize() == 0 ? order : Math.min(row.getHead(), order));
        row.setSize(row.getSize() + 1);
    }

    private void remove(long order, QueueItemRow item) {
        context.rows().delete(new View.Row<>(itemKey(order), item));
        row.setHead(order == row.getHead() ? order + 1 : row.getHead());
        row.setSize(row.getSize() - 1);
    }

    /**
     * Removes the first items, and returns the outcome that grants them to the session. The queue must not be empty.
     *
     * @param deliver whether the items become deliveries, which the session acknowledges or returns later
     */
    CommandOutcome take(SessionId session, int requested, boolean deliver) {
        int max = context.isOfFirstRelease() ? requested : Math.min(requested, Limits.TAKEN_AT_ONCE);
        QueueItems.Builder taken = QueueItems.newBuilder();
        long bytes = 0;
        while (taken.getItemsCount() < max && bytes < Limits.PAGE_BYTES && row.getSize() > 0) {
            // Doubles the number of rows per read, so that few large rows are read in vain.
            int more = Math.max(1, Math.min(taken.getItemsCount(), CHUNK_ROWS));
            for (View.Row<QueueItemRow> next : first(Math.min(more, max - taken.getItemsCount()))) {
                if (bytes >= Limits.PAGE_BYTES) {
                    break;
                }
                long order = next.key().number(1);
                row.setHead(order);
                remove(order, next.row());
                QueueItem item = item(order, deliver ? deliver(session, order, next.row()) : next.row());
                taken.addItems(item);
                bytes += context.version() >= ClusterVersions.VALUE_WEIGHTS
                        ? ValueWeight.moved(item.getValue())
                        : item.getSerializedSize();
            }
        }
        deliveries.settle(session);
        return grant(session, taken.build(), deliver);
    }

    private CommandOutcome grant(SessionId session, QueueItems items, boolean deliver) {
        Reply.Builder reply =
                Reply.newBuilder().setQueue(QueueReply.newBuilder().setItems(items));
        List<ObjectId> references = new ArrayList<>();
        if (!deliver) {
            for (QueueItem item : items.getItemsList()) {
                references.addAll(ValueRules.references(item.getValue()));
            }
        }
        // Items in transit keep their references, so those of a condemned queue could outlive the collection.
        boolean mayReturn = deliver || !context.references().isCondemned(object);
        if (mayReturn && context.returnables().areAcknowledgedBy(session)) {
            int taken = deliver ? 0 : items.getItemsCount();
            row.setInTransit(row.getInTransit() + taken);
            context.references().inTransit(references);
            Returnable.Builder returnable = Returnable.newBuilder()
                    .setObject(object.value())
                    .setDelivered(deliver)
                    .setItems(taken);
            for (ObjectId reference : references) {
                returnable.addReferences(reference.value());
            }
            reply.setReturnable(returnable);
        } else {
            handOver(references, session);
        }
        return new CommandOutcome.Done(reply);
    }

    private QueueItemRow deliver(SessionId session, long order, QueueItemRow item) {
        QueueItemRow delivered =
                item.toBuilder().setDeliveries(item.getDeliveries() + 1).build();
        deliveries.add(session, order, delivered);
        return delivered;
    }

    private static QueueItem item(long order, QueueItemRow row) {
        return QueueItem.newBuilder()
                .setId(order)
                .setValue(row.getValue())
                .setDeliveries(row.getDeliveries())
                .build();
    }

    /** Handles the acknowledgement of taken items: they belong to the session for good. */
    void acknowledged(SessionId session, Returnable granted) {
        row.setInTransit(row.getInTransit() - granted.getItems());
        handOver(ReturnableOutcomes.references(granted), session);
    }

    /** Puts taken items back whose outcome the client has not acknowledged. */
    void takeBack(List<QueueItem> items) {
        row.setInTransit(row.getInTransit() - items.size());
        for (QueueItem item : items) {
            QueueItemRow back = QueueItemRow.newBuilder()
                    .setValue(item.getValue())
                    .setDeliveries(item.getDeliveries())
                    .build();
            putBack(item.getId(), back);
        }
    }

    /** Returns the first items. If one is wanted, it is mostly at the head, and a read of that row saves a scan. */
    private List<View.Row<QueueItemRow>> first(int wanted) {
        Key head = itemKey(row.getHead());
        QueueItemRow item = wanted == 1 ? context.rows().get(QueueTables.QUEUE_ITEMS, head) : null;
        return item != null ? List.of(new View.Row<>(head, item)) : QueueReader.first(context.rows(), row, wanted);
    }

    /** Removes an item without a taker, and returns whether it was in the queue. */
    boolean discard(long order) {
        QueueItemRow item = order <= 0 ? null : context.rows().get(QueueTables.QUEUE_ITEMS, itemKey(order));
        if (item == null) {
            return false;
        }
        remove(order, item);
        drop(item);
        return true;
    }

    /** Removes all items, also delayed ones. Later entries remove their rows. */
    void clear() {
        if (row.getSize() == 0 && row.getDelayed() == 0) {
            return;
        }
        if (row.getSize() > 0) {
            context.sweeps().add(Contents.QUEUE, row.getContents(), itemKey(row.getHead()));
        }
        finish(row.getSize() + row.getDelayed());
        QueueDelays.abandon(context, object, row);
        row.setSize(0).setContents(context.revision());
    }

    /** Counts items as finished. */
    void finish(long items) {
        row.setUnfinished(Math.max(0, row.getUnfinished() - items));
    }

    /** Names the session whose items {@link #putBack} receives. */
    void returnedBy(SessionId consumer) {
        if (row.getDeadLetter() != 0) {
            deadLetters = () -> context.access().deadLetterSharer(consumer, object, row.build());
        }
    }

    /**
     * Puts an item that was delivered or taken back at its former place, unless it has reached the limit of deliveries.
     * A dead letter that may not move stays, so that it is not lost.
     */
    void putBack(long order, QueueItemRow item) {
        putBack(order, item, 0);
    }

    /** Puts an item back after a delay; 0 for none. */
    void putBack(long order, QueueItemRow item, long delayNanos) {
        if (row.getState() == State.CLOSED) {
            drop(item);
        } else if (row.getMaxDeliveries() > 0
                && item.getDeliveries() >= row.getMaxDeliveries()
                && mayShareDeadLetters()
                && mayMoveDeadLetters()) {
            if (context.version() >= ClusterVersions.DEAD_LETTER_COUNTS) {
                row.setDeadLetters(row.getDeadLetters() + 1);
            }
            moveToDeadLetter(item.getValue());
            drop(item);
        } else if (delayNanos != 0) {
            delays().add(order, item, delayNanos);
        } else {
            enter(order, item);
        }
    }

    /** Adds an item that the queue had in another place, whatever its maximum size. */
    void enter(long order, QueueItemRow item) {
        insert(order, item);
        context.references().moved(object, item.getValue());
    }

    /** Checks the rights once for all items that return. */
    private boolean mayShareDeadLetters() {
        Sharer sharer = deadLetters.get();
        deadLetters = () -> sharer;
        return sharer != null;
    }

    /** Returns whether the quotas of the dead-letter queue have room. If not, items stay, so that none is lost. */
    private boolean mayMoveDeadLetters() {
        return row.getDeadLetter() == 0 || context.usage().mayMove(object, new ObjectId(row.getDeadLetter()));
    }

    /** Finishes an item whose row is removed. */
    void drop(QueueItemRow item) {
        releaseLater(item.getValue());
        finish(1);
    }

    /**
     * Adds a value to the dead-letter queue, whatever its maximum size. The value is dropped if that queue is closed,
     * or if the value refers to an object that the garbage collector is about to remove.
     */
    private void moveToDeadLetter(Value value) {
        if (row.getDeadLetter() == 0 || context.references().isDangling(value)) {
            return;
        }
        ObjectId id = new ObjectId(row.getDeadLetter());
        QueueEditor deadLetter = new QueueEditor(context, id, context.rows().require(Tables.QUEUES, key(id)), released);
        if (deadLetter.row.getState() != State.CLOSED) {
            context.access().storeIn(id, Objects.requireNonNull(deadLetters.get()), () -> deadLetter.retain(value));
            deadLetter.append(List.of(value), context.version() >= ClusterVersions.REDRIVES ? object.value() : 0);
            deadLetter.waits.serve();
            deadLetter.write();
        }
    }

    private Key itemKey(long order) {
        return QueueTables.QUEUE_ITEMS.key(row.getContents(), order);
    }

    static Key key(ObjectId object) {
        return Tables.QUEUES.key(object.value());
    }
}
