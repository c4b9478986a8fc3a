// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Hints;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.list.ListNodes.Leaf;
import io.holdfast.statemachine.values.ValueRules;

/** Searches for a value while a command is applied. It counts the work to compare lists and maps of the same size. */
final class ElementSearch {
    /** Elements that are compared per unit of work, in addition to the units for their rows. */
    private static final int ELEMENTS_PER_UNIT = 4;
    /** Bytes of lists and maps that are compared per unit of work; entries of maps have to be sorted. */
    private static final int BYTES_PER_UNIT = 16;

    private final ApplyContext context;
    private final Value target;
    private final Value canonical;
    private final int bytes;

    ElementSearch(ApplyContext context, Value wanted) {
        this.context = context;
        this.target = Hints.without(wanted);
        this.canonical = ValueRules.canonical(target);
        this.bytes = Fingerprints.sizeWithout(target);
    }

    /**
     * Returns the index of the first equal element of a leaf, from an index on; the end of the leaf if none is equal.
     */
    long find(Leaf leaf, long from) {
        context.rows().spend(1 + (leaf.end() - from) / ELEMENTS_PER_UNIT);
        long at = from;
        while (at < leaf.end() && !isEqual(Hints.without(leaf.get(at)))) {
            at++;
        }
        return at;
    }

    /** Returns the same as {@link ValueRules#equal}. */
    private boolean isEqual(Value element) {
        if (Fingerprints.match(element, target)) {
            return true;
        }
        if (element.getKindCase() != target.getKindCase() || Fingerprints.sizeWithout(element) != bytes) {
            return false; // equal contents have equal sizes
        }
        if (!element.hasList() && !element.hasMap()) {
            return Fingerprints.without(element).equals(canonical);
        }
        context.rows().spend(1 + bytes / BYTES_PER_UNIT);
        return element.equals(target) || ValueRules.canonical(element).equals(canonical);
    }
}
