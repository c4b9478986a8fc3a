// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Value;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Encodes a value of a sealed type as a map with one entry, from the simple name of its class to the value. */
final class SealedCodec implements ValueCodec<Object> {
    private final Class<?> type;
    private final Map<String, Variant> variants = new TreeMap<>();

    private record Variant(Class<?> type, ValueCodec<Object> codec) {}

    /**
     * Creates the codec of a type for which {@link #supports} is true.
     *
     * @throws IllegalArgumentException if two of its classes have the same simple name
     */
    SealedCodec(DeclaredType type, Function<DeclaredType, ValueCodec<Object>> codecs) {
        this.type = type.raw();
        addVariants(type, codecs);
    }

    /** Returns whether the class is sealed, and has no instances of its own. */
    static boolean supports(Class<?> type) {
        return type.isSealed() && Modifier.isAbstract(type.getModifiers()) && !type.isEnum();
    }

    private void addVariants(DeclaredType parent, Function<DeclaredType, ValueCodec<Object>> codecs) {
        for (Class<?> each : parent.raw().getPermittedSubclasses()) {
            if (supports(each)) {
                addVariants(parent.subtype(each), codecs);
                continue;
            }
            Variant other = variants.put(each.getSimpleName(), new Variant(each, codecs.apply(parent.subtype(each))));
            if (other != null && other.type() != each) {
                throw new IllegalArgumentException("There is no codec for " + type.getName() + ", because "
                        + each.getName() + " and " + other.type().getName()
                        + " have the same simple name. Rename one of them.");
            }
        }
    }

    @Override
    public Value encode(Object value, int depth) {
        Class<?> actual =
                type.cast(value) instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        Variant variant = variants.get(actual.getSimpleName());
        if (variant == null || variant.type() != actual) {
            throw new IllegalArgumentException("A " + actual.getName() + " cannot be stored as a " + type.getName()
                    + ", which permits only " + variants.keySet() + ". Use exactly one of these classes.");
        }
        MapEntry.Builder entry = MapEntry.newBuilder()
                .setKey(WireValues.text(actual.getSimpleName()))
                .setValue(Nesting.encode(variant.codec(), value, depth + 1));
        return Value.newBuilder()
                .setMap(MapValue.newBuilder().addEntries(entry))
                .build();
    }

    @Override
    public Object decode(Value value, int depth) {
        MapValue map = value.getMap();
        Variant variant = map.getEntriesCount() == 1
                ? variants.get(map.getEntries(0).getKey().getText())
                : null;
        if (variant == null) {
            throw PlainCodec.mismatch(value, "one of " + variants.keySet() + " for " + type.getName(), null);
        }
        return Nesting.decode(variant.codec(), map.getEntries(0).getValue(), depth + 1);
    }
}
