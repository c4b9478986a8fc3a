// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.list;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ListElements;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Changes that the client computes. It reads the list, and writes the change only if the list still has the same
 * version. Otherwise it starts again. The commands contain the new order, or the elements to keep, but not the elements
 * themselves.
 */
record OptimisticUpdates<E extends @Nullable Object>(
        CommandExecutor executor, ListRequests requests, ListReads reads, ElementCodec<E> codec) {

    /** Types whose natural order is the order of their encoded values, so that the cluster can sort them. */
    private static final Set<Class<?>> ORDERED_ON_THE_WIRE = Set.of(
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class,
            Float.class,
            Double.class,
            Boolean.class,
            String.class,
            byte[].class);

    /** Sorts the list. If the comparator is null, uses the natural order. */
    void sort(@Nullable Comparator<? super E> comparator) {
        if (comparator != null) {
            arrange(comparator);
        } else if (isOrderedOnTheWire()) {
            executor.execute(requests.sort());
        } else {
            arrange(naturalOrder());
        }
    }

    /** Returns whether the cluster can sort the list, according to its first element. The cluster checks the others. */
    private boolean isOrderedOnTheWire() {
        List<Value> first =
                executor.query(requests.page(ListRequests.ALL, 0, 1)).getElementsList();
        Object element = first.isEmpty() ? null : codec.decode(first.get(0));
        return element == null || ORDERED_ON_THE_WIRE.contains(element.getClass());
    }

    /**
     * Returns the natural order. It throws a {@link ClassCastException} for null and other objects that cannot be
     * compared, as the cluster does.
     */
    @SuppressWarnings("unchecked") // the cast detects objects that are not Comparable
    private static <T extends @Nullable Object> Comparator<T> naturalOrder() {
        return (a, b) -> {
            if (a == null || b == null) {
                throw new ClassCastException("The list contains null, which cannot be compared");
            }
            return ((Comparable<Object>) a).compareTo(b);
        };
    }

    private void arrange(Comparator<? super E> comparator) {
        boolean done;
        do {
            ListReads.Elements now = executor.reads().read(reads.elements(ListRequests.ALL, all -> all));
            List<E> elements = codec.decode(now.values());
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, elements.size()).boxed().toList());
            order.sort((a, b) -> comparator.compare(elements.get(a), elements.get(b)));
            done = executor.execute(requests.arrange(order, now.version()));
        } while (!done);
    }

    /** Removes all elements that satisfy the condition, atomically. Returns false if there are none. */
    boolean removeIf(Predicate<? super E> condition) {
        while (true) {
            ListReads.Elements now = executor.reads().read(reads.elements(ListRequests.ALL, all -> all));
            BitSet kept = new BitSet();
            for (int i = 0; i < now.values().size(); i++) {
                kept.set(i, !condition.test(codec.decode(now.values().get(i))));
            }
            if (kept.cardinality() == now.values().size()) {
                return false;
            }
            byte[] bits = Arrays.copyOf(kept.toByteArray(), (now.values().size() + 7) / 8);
            if (executor.execute(requests.keep(bits, now.version()))) {
                return true;
            }
        }
    }

    /** Replaces all elements. Each page is replaced atomically. */
    void replaceAll(UnaryOperator<E> function) {
        long index = 0;
        while (true) {
            ListElements page = executor.query(requests.page(ListRequests.from(index), 0, Limits.PAGE_ROWS));
            if (page.getElementsCount() == 0) {
                return;
            }
            List<Value> replaced = new ArrayList<>();
            page.getElementsList().forEach(value -> replaced.add(codec.encode(function.apply(codec.decode(value)))));
            List<Value> part = codec.parts(replaced).get(0);
            boolean done = executor.execute(
                    requests.setSlice(ListRequests.slice(index, index + part.size(), 1), part, page.getVersion()));
            index += done ? part.size() : 0;
        }
    }
}
