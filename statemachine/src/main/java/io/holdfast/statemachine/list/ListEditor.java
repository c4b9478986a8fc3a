// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.ListReply;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.rows.ListWork;
import io.holdfast.statemachine.values.ValueRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes one list while a command is applied. It keeps the tree, the row and the references consistent. {@link
 * #settle} releases the references that a command removes. This is the last step, because it may delete the list
 * itself.
 */
final class ListEditor {
    /** Approximate units of work to release a reference. */
    private static final int REFERENCE_WORK = 10;
    /** Bytes written per unit of work. */
    private static final int BYTES_PER_UNIT = 64;
    /** Factor by which a slice may have more elements than other commands, because an insertion may have as many. */
    private static final int SLICE_TIMES = Limits.BULK_VALUES / Limits.LIST_PIECE;

    private final ApplyContext context;
    private final ObjectId object;
    private final ListNodes nodes;
    private final List<Value> removedValues = new ArrayList<>();
    private ListRow list;

    ListEditor(ApplyContext context, ObjectId object, ListRow list) {
        this.context = context;
        this.object = object;
        this.list = list;
        this.nodes = new ListNodes(context.rows(), list.getContents());
    }

    ApplyContext context() {
        return context;
    }

    long size() {
        return list.getSize();
    }

    long bytes() {
        return list.getBytes();
    }

    long version() {
        return list.getVersion();
    }

    ListNodes nodes() {
        return nodes;
    }

    /** Returns the index counted from the front; -1 if it is out of bounds. */
    long place(long index) {
        long place = index < 0 ? index + size() : index;
        return place < 0 || place >= size() ? -1 : place;
    }

    /** Inserts values before the element at an index, or at the end. */
    void insert(long index, List<Value> values) {
        replace(index, index, values, values, List.of());
    }

    /**
     * Replaces the elements from an index to another one, exclusive.
     *
     * @param added the values that were not in the range before, to count their references
     * @param removed the elements that are not among the values, to release their references
     */
    void replace(long from, long to, List<Value> values, List<Value> added, List<Value> removed) {
        added.forEach(this::retain);
        long bytesBefore = nodes.bytes(from, to);
        ListTree tree = new ListTree(context.rows(), nodes, list.getLastNode());
        tree.splice(from, to, values);
        long bytes = values.stream().mapToLong(ListNodes::bytes).sum();
        write(list.toBuilder()
                .setSize(list.getSize() + values.size() - (to - from))
                .setBytes(list.getBytes() + bytes - bytesBefore)
                .setLastNode(tree.lastNode()));
        if (values.size() > added.size()) {
            context.references().rearranged(object);
        }
        removedValues.addAll(removed);
    }

    /** Releases the references of the elements that were removed. */
    void settle() {
        removedValues.forEach(this::release);
        removedValues.clear();
    }

    /**
     * Returns whether a command may read or change that many elements in one entry. Otherwise it takes several entries.
     */
    boolean fits(long elements, long bytes) {
        return fits(elements, bytes, 1);
    }

    /** Returns whether a slice that spans that many elements may be replaced in one entry. */
    boolean fitsSlice(long elements, long bytes) {
        return fits(elements, bytes, SLICE_TIMES);
    }

    private boolean fits(long elements, long bytes, int times) {
        if (context.isOfFirstRelease()) {
            return true;
        }
        return elements <= context.affordableRows(1, times * Limits.LIST_PIECE)
                && bytes <= times * (long) Limits.LIST_PIECE_BYTES
                && bytes / BYTES_PER_UNIT <= context.affordableRows(1, Integer.MAX_VALUE);
    }

    /** Returns whether a command may release the references of those elements in one entry. */
    boolean mayRelease(List<Value> removed) {
        long references = removed.stream()
                .mapToLong(value -> ValueRules.references(value).size())
                .sum();
        return context.isOfFirstRelease() || references <= context.affordableRows(REFERENCE_WORK, Limits.LIST_PIECE);
    }

    /** Replaces the contents of the list by new ones. Later entries remove the old ones. */
    void replaceContents(ListWork contents) {
        context.sweeps().add(Contents.LIST, list.getContents());
        write(list.toBuilder()
                .setContents(contents.getTarget())
                .setSize(contents.getSize())
                .setBytes(contents.getBytes())
                .setLastNode(contents.getLastNode()));
    }

    /** Removes all elements. Later entries remove their rows. */
    void clear() {
        if (size() > 0) {
            context.sweeps().add(Contents.LIST, list.getContents());
            write(list.toBuilder()
                    .setContents(context.revision())
                    .clearSize()
                    .clearBytes()
                    .clearLastNode());
        }
    }

    private void write(ListRow.Builder row) {
        list = row.setVersion(context.revision()).build();
        context.write(ListTables.LISTS, object, list);
        context.events().changed(object);
    }

    private void retain(Value value) {
        context.references().retainAll(value);
    }

    private void release(Value value) {
        context.references().releaseAll(value);
    }

    /** Returns why one command cannot read or change that many elements; null if it can. */
    static @Nullable CommandOutcome sizeRefusal(long elements, long bytes) {
        if (elements > Limits.LIST_REARRANGED) {
            return tooLarge(
                    "list-rearranged",
                    "The command reads or moves " + elements + " elements. It can read or move at most "
                            + Limits.LIST_REARRANGED + ".");
        }
        if (bytes > Limits.LIST_REARRANGED_BYTES) {
            return tooLarge(
                    "list-rearranged-bytes",
                    "The command reads or moves " + bytes + " bytes of elements. It can read or move at most "
                            + Limits.LIST_REARRANGED_BYTES + ".");
        }
        return null;
    }

    private static CommandOutcome tooLarge(String bound, String detail) {
        return CommandOutcome.tooLarge(bound, detail + " Use several commands.");
    }

    /** Returns the outcome of a command that has changed the list, or has found nothing to change. */
    CommandOutcome reply(boolean done) {
        return reply(done, null);
    }

    /** Returns the same as {@link #reply(boolean)}, with the previous element. */
    CommandOutcome reply(boolean done, @Nullable Value previous) {
        ListReply.Builder reply =
                ListReply.newBuilder().setDone(done).setSize(list.getSize()).setVersion(list.getVersion());
        if (previous != null) {
            reply.setValue(previous);
        }
        return new CommandOutcome.Done(Reply.newBuilder().setList(reply));
    }
}
