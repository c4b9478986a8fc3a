// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import java.util.Map;
import java.util.TreeMap;

/** Canonical text of values, for models. It shares no code with the state machine. */
public final class CanonicalText {
    private CanonicalText() {}

    /** Returns a text that is the same for equal values only. */
    public static String text(Value value) {
        return switch (value.getKindCase()) {
            case LIST ->
                value.getList().getElementsList().stream()
                        .map(CanonicalText::text)
                        .toList()
                        .toString();
            case MAP -> {
                Map<String, String> sorted = new TreeMap<>();
                value.getMap()
                        .getEntriesList()
                        .forEach(entry -> sorted.put(text(entry.getKey()), text(entry.getValue())));
                yield sorted.toString();
            }
            case INTEGER, NULL, BOOLEAN, REAL, BIG_INTEGER, TEXT, BINARY, REFERENCE, OPAQUE, KIND_NOT_SET ->
                TestValues.tell(value);
        };
    }

    /** Returns whether the value is not valid as a key. It knows only the values that worlds use. */
    static boolean isBadKey(Value key) {
        return key.getKindCase() == Value.KindCase.KIND_NOT_SET
                || key.hasOpaque()
                || key.hasReference()
                || (key.hasReal() && Double.isNaN(key.getReal()))
                || (key.hasList() && key.getList().getElementsList().stream().anyMatch(CanonicalText::isBadKey));
    }
}
