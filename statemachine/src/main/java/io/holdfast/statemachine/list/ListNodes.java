// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.ListChild;
import io.holdfast.statemachine.rows.ListNodeRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elements of a list. They are in a B+-tree, whose inner nodes have the number of elements under each child.
 * So one descent finds the element at an index. Each node is a row; the root has the number 0, and an empty list has no
 * node.
 */
final class ListNodes {
    static final long ROOT = 0;

    /**
     * Number of elements above which a scan of the list does not use the cache, because it would evict most other rows.
     */
    private static final long MAX_CACHED = 100_000;
    /** Number of bytes above which a scan of the list does not use the cache. */
    private static final long MAX_CACHED_BYTES = 4 << 20;

    private final View view;
    private final long contents;

    ListNodes(View view, long contents) {
        this.view = view;
        this.contents = contents;
    }

    /** Elements of a leaf, and the index of the first one. */
    record Leaf(long start, List<Value> elements) {
        /** Returns the index behind the last element. */
        long end() {
            return start + elements.size();
        }

        boolean has(long index) {
            return index >= start && index < end();
        }

        Value get(long index) {
            return elements.get((int) (index - start));
        }

        /** Returns the total size of the elements in bytes. */
        long bytes() {
            return elements.stream().mapToLong(ListNodes::bytes).sum();
        }
    }

    /** Reads single elements; consecutive elements of one leaf read the leaf once. */
    final class Reader {
        private Leaf leaf = new Leaf(0, List.of());

        Value get(long index) {
            if (!leaf.has(index)) {
                leaf = leafAt(index);
            }
            return leaf.get(index);
        }
    }

    /** Returns the leaf with the element at an index, which must not be out of bounds. */
    Leaf leafAt(long index) {
        return leafAt(index, node(ROOT), false);
    }

    /**
     * Returns the same as {@link #leafAt(long)}, for a scan from leaf to leaf. The leaves of a large list are not
     * cached, because the JVM's garbage collector would have to copy each of them.
     */
    Leaf nextLeafAt(long index) {
        ListNodeRow root = node(ROOT);
        ListChild all = child(ROOT, root);
        return leafAt(index, root, all.getCount() > MAX_CACHED || all.getBytes() > MAX_CACHED_BYTES);
    }

    private Leaf leafAt(long index, ListNodeRow root, boolean isScan) {
        long start = 0;
        ListNodeRow node = root;
        while (isInner(node)) {
            int place = 0;
            while (index - start >= node.getChildren(place).getCount()) {
                start += node.getChildren(place).getCount();
                place++;
            }
            ListChild child = node.getChildren(place);
            boolean isLeaf = child.getCount() <= ListTree.MAX; // or an inner node with few elements
            node = isScan && isLeaf ? nodeOnce(child.getNode()) : node(child.getNode());
        }
        return new Leaf(start, node.getElementsList());
    }

    Value get(long index) {
        return leafAt(index).get(index);
    }

    /** Returns the elements from an index (inclusive) to another one (exclusive). */
    List<Value> range(long from, long to) {
        List<Value> found = new ArrayList<>();
        for (long at = from; at < to; ) {
            Leaf leaf = leafAt(at);
            long end = Math.min(to, leaf.end());
            found.addAll(leaf.elements().subList((int) (at - leaf.start()), (int) (end - leaf.start())));
            at = end;
        }
        return found;
    }

    /** Returns the size in bytes of the elements from an index (inclusive) to another one (exclusive). */
    long bytes(long from, long to) {
        return bytesBefore(to) - bytesBefore(from);
    }

    private long bytesBefore(long index) {
        long bytes = 0;
        long left = index;
        ListNodeRow node = node(ROOT);
        while (isInner(node)) {
            int place = 0;
            while (place < node.getChildrenCount() - 1
                    && left >= node.getChildren(place).getCount()) {
                left -= node.getChildren(place).getCount();
                bytes += node.getChildren(place).getBytes();
                place++;
            }
            node = node(node.getChildren(place).getNode());
        }
        for (int i = 0; i < left; i++) {
            bytes += bytes(node.getElements(i));
        }
        return bytes;
    }

    ListNodeRow node(long number) {
        return required(number, view.get(ListTables.LIST_NODES, key(number)));
    }

    private ListNodeRow nodeOnce(long number) {
        return required(number, view.getOnce(ListTables.LIST_NODES, key(number)));
    }

    private ListNodeRow required(long number, @Nullable ListNodeRow node) {
        if (node == null && number != ROOT) {
            throw new IllegalStateException("node " + number + " of the list contents " + contents + " is missing");
        }
        return node == null ? ListNodeRow.getDefaultInstance() : node;
    }

    Key key(long number) {
        return ListTables.LIST_NODES.key(contents, number);
    }

    static boolean isInner(ListNodeRow node) {
        return node.getChildrenCount() > 0;
    }

    /** Returns the entry of a node in its parent. */
    static ListChild child(long number, ListNodeRow node) {
        long count = node.getElementsCount();
        long bytes = 0;
        for (ListChild child : node.getChildrenList()) {
            count += child.getCount();
            bytes += child.getBytes();
        }
        for (Value element : node.getElementsList()) {
            bytes += bytes(element);
        }
        return ListChild.newBuilder()
                .setNode(number)
                .setCount(count)
                .setBytes(bytes)
                .build();
    }

    /** Returns the references of the elements of a leaf. */
    static List<ObjectId> references(ListNodeRow node) {
        return node.getElementsList().stream()
                .flatMap(element -> ValueRules.references(element).stream())
                .toList();
    }

    /** Returns the size of an element in bytes. */
    static int bytes(Value element) {
        return element.getSerializedSize();
    }
}
