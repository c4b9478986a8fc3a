// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.rows.ListNodeRow;
import java.util.List;

/**
 * Removes the tree of contents that no list has any more, leaf by leaf from the left. It descends from the root each
 * time, so it never scans the tombstones of removed rows.
 */
final class ListSweep {
    /** Number of bytes of elements that count as one row. */
    private static final int BYTES_A_ROW = 8 << 10;

    private final ApplyContext context;
    private final ListNodes nodes;
    private int left;

    private ListSweep(ApplyContext context, ListNodes nodes, int limit) {
        this.context = context;
        this.nodes = nodes;
        this.left = limit;
    }

    /** Removes a part of the contents, about {@code limit} rows. */
    static SweepProgress sweep(ApplyContext context, long contents, int limit) {
        ListNodes nodes = new ListNodes(context.rows(), contents);
        if (nodes.node(ListNodes.ROOT).equals(ListNodeRow.getDefaultInstance())) {
            return new SweepProgress(null);
        }
        ListSweep sweep = new ListSweep(context, nodes, limit);
        boolean all = sweep.remove(ListNodes.ROOT);
        return new SweepProgress(all ? null : nodes.key(ListNodes.ROOT));
    }

    /** Removes a node with its children, as far as the limit allows, and returns whether nothing is left of it. */
    private boolean remove(long number) {
        ListNodeRow node = nodes.node(number);
        if (ListNodes.isInner(node)) {
            int removed = 0;
            while (removed < node.getChildrenCount()
                    && left > 0
                    && remove(node.getChildren(removed).getNode())) {
                removed++;
            }
            if (removed < node.getChildrenCount()) {
                ListNodeRow rest = ListNodeRow.newBuilder()
                        .addAllChildren(node.getChildrenList().subList(removed, node.getChildrenCount()))
                        .build();
                context.rows().update(ListTables.LIST_NODES, nodes.key(number), rest);
                return false;
            }
        }
        context.rows().delete(ListTables.LIST_NODES, nodes.key(number));
        List<ObjectId> references = ListNodes.references(node);
        references.forEach(reference -> context.references().release(reference));
        context.rows().spend(node.getElementsCount()); // each element is read, to find its references
        left -= 1 + node.getSerializedSize() / BYTES_A_ROW + references.size();
        return true;
    }
}
