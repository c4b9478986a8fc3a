// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.ListChild;
import io.holdfast.statemachine.rows.ListNodeRow;
import io.holdfast.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Changes the tree of a list's elements. All changes are splices, which replace a range of elements by others.
 *
 * <p>A splice descends to the leaves of the range, and returns the nodes that replace each node: none if the node has
 * become empty, several if it has become too large. After a removal, small nodes are joined with their neighbours. All
 * leaves have the same depth.
 *
 * <p>An element that stays in the list only moves to a node with a greater number, unless it is among the values of the
 * splice. So a reader that visits the nodes in the order of their numbers, over several entries, misses no element.
 */
final class ListTree {
    /** Maximum number of children, or of elements, of a node. */
    static final int MAX = 64;
    /** Size above which a leaf is split, unless it has only one element. */
    static final int MAX_BYTES = 64 << 10;
    /** Number of children, or of elements, below which a node is small. */
    private static final int MIN = MAX / 4;

    private final Rows rows;
    private final ListNodes nodes;
    private long lastNode;

    ListTree(Rows rows, ListNodes nodes, long lastNode) {
        this.rows = rows;
        this.nodes = nodes;
        this.lastNode = lastNode;
    }

    /** Returns the greatest number of a node. */
    long lastNode() {
        return lastNode;
    }

    /** Replaces the elements from an index (inclusive) to another one (exclusive) by those values. */
    void splice(long from, long to, List<Value> values) {
        List<ListChild> tops = splice(ListNodes.ROOT, from, to, values);
        if (tops.size() > 1) {
            growRoot(tops);
        }
        shrinkRoot();
    }

    /**
     * Adds a new root above the nodes into which the old root was split. The first of them has the number of the root.
     */
    private void growRoot(List<ListChild> tops) {
        long moved = ++lastNode;
        rows.insert(ListTables.LIST_NODES, nodes.key(moved), nodes.node(ListNodes.ROOT));
        List<ListChild> children = new ArrayList<>(tops);
        children.set(0, tops.get(0).toBuilder().setNode(moved).build());
        while (children.size() > MAX) {
            children = inners(++lastNode, children, false);
        }
        write(ListNodes.ROOT, ListNodeRow.newBuilder().addAllChildren(children).build());
    }

    /**
     * Replaces a root with one child by the child, unless that is a leaf: its elements would move to the lowest number.
     */
    private void shrinkRoot() {
        ListNodeRow root = nodes.node(ListNodes.ROOT);
        while (root.getChildrenCount() == 1) {
            long only = root.getChildren(0).getNode();
            root = nodes.node(only);
            if (!ListNodes.isInner(root)) {
                return;
            }
            rows.delete(ListTables.LIST_NODES, nodes.key(only));
            write(ListNodes.ROOT, root);
        }
    }

    /**
     * Splices the elements under a node. The indexes are relative to its first element.
     *
     * @return the nodes that replace the node; the first one has its number
     */
    private List<ListChild> splice(long number, long from, long to, List<Value> values) {
        ListNodeRow node = nodes.node(number);
        if (ListNodes.isInner(node)) {
            return spliceInner(number, node, from, to, values);
        }
        int end = node.getElementsCount();
        List<Value> elements = new ArrayList<>(end + values.size());
        elements.addAll(node.getElementsList().subList(0, (int) from));
        elements.addAll(values);
        elements.addAll(node.getElementsList().subList((int) to, end));
        return leaves(number, elements, from == end);
    }

    private List<ListChild> spliceInner(long number, ListNodeRow node, long from, long to, List<Value> values) {
        List<ListChild> children = new ArrayList<>();
        List<Value> left = values;
        int firstChanged = -1;
        int endChanged = -1;
        long start = 0;
        for (ListChild child : node.getChildrenList()) {
            long end = start + child.getCount();
            // An insertion goes into the node of the element before it, so that appending fills nodes.
            boolean inserts = from == to && firstChanged < 0 && from <= end;
            if (inserts || (start < to && from < end)) {
                firstChanged = firstChanged < 0 ? children.size() : firstChanged;
                long first = Math.max(from, start) - start;
                long behind = Math.min(to, end) - start;
                children.addAll(splice(child.getNode(), first, behind, left));
                endChanged = children.size();
                left = List.of();
            } else {
                children.add(child);
            }
            start = end;
        }
        if (values.size() < to - from) {
            join(children, firstChanged, endChanged);
        }
        if (children.equals(node.getChildrenList())) {
            return List.of(ListNodes.child(number, node));
        }
        return inners(number, children, from == start);
    }

    /** Joins small nodes with their neighbours, among the changed nodes and the nodes next to them. */
    private void join(List<ListChild> children, int firstChanged, int endChanged) {
        for (int i = Math.min(endChanged, children.size() - 1); i >= Math.max(1, firstChanged); i--) {
            ListChild joined = join(children.get(i - 1), children.get(i));
            if (joined != null) {
                children.set(i - 1, joined);
                children.remove(i);
            }
        }
    }

    /** Joins two nodes, and returns the new one; null if they should stay separate. */
    private @Nullable ListChild join(ListChild first, ListChild second) {
        ListNodeRow one = nodes.node(first.getNode());
        ListNodeRow other = nodes.node(second.getNode());
        int ones = one.getChildrenCount() + one.getElementsCount();
        int others = other.getChildrenCount() + other.getElementsCount();
        boolean isLarge = !ListNodes.isInner(one) && first.getBytes() + second.getBytes() > MAX_BYTES;
        // A joined node is not completely full, as the next insertion would split it again.
        if (Math.min(ones, others) >= MIN || ones + others > MAX - MIN || isLarge) {
            return null;
        }
        ListNodeRow both = one.toBuilder()
                .addAllChildren(other.getChildrenList())
                .addAllElements(other.getElementsList())
                .build();
        rows.delete(ListTables.LIST_NODES, nodes.key(Math.min(first.getNode(), second.getNode())));
        return write(Math.max(first.getNode(), second.getNode()), both);
    }

    /**
     * Writes leaves with those elements. The first leaf has that number.
     *
     * @param full whether to fill one leaf after the other, instead of distributing the elements evenly
     */
    private List<ListChild> leaves(long number, List<Value> elements, boolean full) {
        if (elements.isEmpty()) {
            return empty(number);
        }
        List<ListChild> written = new ArrayList<>();
        for (List<Value> part : parts(elements, ListNodes::bytes, full)) {
            long node = written.isEmpty() ? number : ++lastNode;
            written.add(
                    write(node, ListNodeRow.newBuilder().addAllElements(part).build()));
        }
        return written;
    }

    private List<ListChild> inners(long number, List<ListChild> children, boolean full) {
        if (children.isEmpty()) {
            return empty(number);
        }
        List<ListChild> written = new ArrayList<>();
        for (List<ListChild> part : parts(children, child -> 0, full)) {
            long node = written.isEmpty() ? number : ++lastNode;
            written.add(
                    write(node, ListNodeRow.newBuilder().addAllChildren(part).build()));
        }
        return written;
    }

    private List<ListChild> empty(long number) {
        rows.delete(ListTables.LIST_NODES, nodes.key(number));
        return List.of();
    }

    private ListChild write(long number, ListNodeRow node) {
        rows.upsert(ListTables.LIST_NODES, nodes.key(number), node);
        return ListNodes.child(number, node);
    }

    /** Splits a list into parts that each fit one node. */
    private static <T> List<List<T>> parts(List<T> all, ToIntFunction<T> bytesOf, boolean full) {
        int count = (all.size() + MAX - 1) / MAX;
        int max = full ? MAX : (all.size() + count - 1) / count;
        List<List<T>> parts = new ArrayList<>();
        int begin = 0;
        long bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            int more = bytesOf.applyAsInt(all.get(i));
            if (i > begin && (i - begin == max || bytes + more > MAX_BYTES)) {
                parts.add(all.subList(begin, i));
                begin = i;
                bytes = 0;
            }
            bytes += more;
        }
        parts.add(all.subList(begin, all.size()));
        return parts;
    }
}
