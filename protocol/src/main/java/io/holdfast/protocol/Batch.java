// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import com.google.protobuf.Message;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the values or entries for one command of a bulk operation, within all limits of a command: items, bytes,
 * parts and references. Not thread-safe.
 *
 * @param <T> {@link Value} or {@link MapEntry}
 */
public final class Batch<T extends Message> {
    /** Keys of a dict or set in one batch. It is below the limit, so that other clients wait less. */
    public static final int KEYS = 2_000;

    /** Bytes of the values in one command, which leave room in a frame for guards and acknowledgements. */
    public static final int BYTES = Limits.FRAME_BYTES - Limits.FRAME_BYTES / 16;

    /** A part counts as this many bytes, so that a batch has at most 65,536, which nodes of every release accept. */
    private static final int PART_BYTES = Limits.FRAME_BYTES / 65_536;

    private final int mostItems;
    private final int mostBytes;
    private List<T> items = new ArrayList<>();
    private long bytes;
    private long references;

    /** Creates an empty batch. The limits of a command apply too. */
    public Batch(int mostItems, int mostBytes) {
        this.mostItems = Math.min(mostItems, Limits.BULK_VALUES);
        this.mostBytes = Math.min(mostBytes, BYTES);
    }

    /** Adds an item. If it does not fit, first removes the earlier items and returns them; otherwise returns none. */
    public List<T> add(T item) {
        long size = item.getSerializedSize() + (long) PART_BYTES * ValueParts.in(item);
        int refers = references(item instanceof MapEntry entry ? entry.getValue() : (Value) item);
        boolean fits = items.size() < mostItems
                && bytes + size <= mostBytes
                && references + refers <= Limits.REFERENCES_PER_COMMAND;
        List<T> full = fits ? List.of() : take();
        items.add(item);
        bytes += size;
        references += refers;
        return full;
    }

    /** Removes all items, and returns them. */
    public List<T> take() {
        List<T> taken = items;
        items = new ArrayList<>();
        bytes = 0;
        references = 0;
        return taken;
    }

    /** Splits items into as few parts as possible, in their order. No part is empty. */
    public List<List<T>> split(List<T> all) {
        List<List<T>> parts = new ArrayList<>();
        for (T item : all) {
            List<T> full = add(item);
            if (!full.isEmpty()) {
                parts.add(full);
            }
        }
        if (!items.isEmpty()) {
            parts.add(take());
        }
        return parts;
    }

    private static int references(Value value) {
        if (!value.hasList() && !value.hasMap()) {
            return value.hasReference() ? 1 : value.getOpaque().getReferencesCount();
        }
        int count = 0;
        for (Value element : value.getList().getElementsList()) {
            count += references(element);
        }
        for (MapEntry entry : value.getMap().getEntriesList()) {
            count += references(entry.getValue());
        }
        return count;
    }
}
