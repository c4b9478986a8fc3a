// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.ListValue.Flavor;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;

/**
 * Removes the fields of values that only help a reader, and that equality ignores. A value without hints is returned
 * itself, so the values of most clients are never copied.
 */
@SuppressWarnings("ReferenceEquality") // the same instance means that a part has no hints
public final class Hints {
    private Hints() {}

    /** Returns the value without hints. */
    public static Value without(Value value) {
        return without(value, false);
    }

    /** Returns the key without hints. Its sets stay sets, because Python has both a tuple and a set as keys. */
    public static Value withoutInKey(Value key) {
        return without(key, true);
    }

    /** Returns the flavor that a list has in a key without hints. */
    public static Flavor flavorInKey(ListValue list) {
        return isSet(list) ? Flavor.SET : Flavor.LIST;
    }

    /** Returns whether the list stands for a set. */
    public static boolean isSet(ListValue list) {
        return list.getFlavor() == Flavor.SET || list.getFlavor() == Flavor.FROZEN_SET;
    }

    private static Value without(Value given, boolean isInKey) {
        Value value = given.getOriginal().isEmpty()
                ? given
                : given.toBuilder().clearOriginal().build();
        return switch (value.getKindCase()) {
            case LIST -> list(value, isInKey);
            case MAP -> map(value, isInKey);
            case OPAQUE -> opaque(value);
            case REFERENCE ->
                value.getReference().getKind() == 0
                        ? value
                        : value.toBuilder()
                                .setReference(value.getReference().toBuilder().clearKind())
                                .build();
            case NULL, BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, KIND_NOT_SET -> value;
        };
    }

    private static Value list(Value value, boolean isInKey) {
        ListValue list = value.getList();
        Flavor flavor = isInKey ? flavorInKey(list) : Flavor.LIST;
        ListValue.Builder changed =
                flavor == list.getFlavor() ? null : list.toBuilder().setFlavor(flavor);
        for (int i = 0; i < list.getElementsCount(); i++) {
            Value element = without(list.getElements(i), isInKey);
            if (element != list.getElements(i)) {
                changed = (changed == null ? list.toBuilder() : changed).setElements(i, element);
            }
        }
        return changed == null ? value : value.toBuilder().setList(changed).build();
    }

    private static Value map(Value value, boolean isInKey) {
        MapValue map = value.getMap();
        MapValue.Builder changed = null;
        for (int i = 0; i < map.getEntriesCount(); i++) {
            MapEntry entry = map.getEntries(i);
            Value key = withoutInKey(entry.getKey());
            Value held = without(entry.getValue(), isInKey);
            if (key != entry.getKey() || held != entry.getValue()) {
                changed = (changed == null ? map.toBuilder() : changed)
                        .setEntries(i, MapEntry.newBuilder().setKey(key).setValue(held));
            }
        }
        return changed == null ? value : value.toBuilder().setMap(changed).build();
    }

    private static Value opaque(Value value) {
        if (value.getOpaque().getReferencesCount() == 0) {
            return value;
        }
        Value.Builder changed = value.toBuilder();
        changed.getOpaqueBuilder().getReferencesBuilderList().forEach(Reference.Builder::clearKind);
        return changed.build();
    }
}
