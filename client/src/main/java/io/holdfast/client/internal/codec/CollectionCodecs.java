// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Codecs of values that contain other values. */
public final class CollectionCodecs {
    private CollectionCodecs() {}

    public record OfNullable<T>(ValueCodec<T> codec) implements ValueCodec<@Nullable T> {
        @Override
        public Value encode(@Nullable T value, int depth) {
            return value == null ? WireValues.NULL : Nesting.encode(codec, value, depth);
        }

        @Override
        public @Nullable T decode(Value value, int depth) {
            try {
                return value.hasNull() ? null : Nesting.decode(codec, value, depth);
            } catch (ObjectDeletedException e) {
                return null; // a reference to a deleted object; the values beside it are still readable
            }
        }

        @Override
        public ValueCodec<@Nullable T> strict() {
            return new OfNullable<>(codec.strict());
        }
    }

    record OfOptional(ValueCodec<@Nullable Object> held) implements ValueCodec<Optional<Object>> {
        @Override
        public Value encode(Optional<Object> value, int depth) {
            return Nesting.encode(held, value.orElse(null), depth);
        }

        @Override
        public Optional<Object> decode(Value value, int depth) {
            return Optional.ofNullable(Nesting.decode(held, value, depth));
        }
    }

    /** The strict codec of an Optional in a place where the encoded null stands for null. */
    record OfPresent(ValueCodec<Object> optional) implements ValueCodec<Object> {
        @Override
        public Value encode(Object value, int depth) {
            if (value instanceof Optional<?> held && held.isEmpty()) {
                throw new RoundTrip.ChangedPart("An empty Optional within a collection or another Optional would be "
                        + "read as null. Use null, or put the Optional into a record.");
            }
            return optional.encode(value, depth);
        }

        @Override
        public Object decode(Value value, int depth) {
            return optional.decode(value, depth);
        }
    }

    /** Encodes a Collection that is a List. No other one is equal to the List that it is decoded as. */
    record OfCollection<T extends @Nullable Object>(OfList<T> list) implements ValueCodec<Collection<T>> {
        @Override
        public Value encode(Collection<T> value, int depth) {
            if (value instanceof List<T> elements) {
                return list.encode(elements, depth);
            }
            throw new IllegalArgumentException("A " + value.getClass().getName()
                    + " that is declared as a Collection would be read as a List. Declare a Set, or pass a List.");
        }

        @Override
        public Collection<T> decode(Value value, int depth) {
            return list.decode(value, depth);
        }
    }

    public record OfList<T extends @Nullable Object>(ValueCodec<T> element) implements ValueCodec<List<T>> {
        @Override
        public Value encode(List<T> list, int depth) {
            return encodeAll(list, depth);
        }

        Value encodeAll(Iterable<T> elements, int depth) {
            ListValue.Builder encoded = ListValue.newBuilder();
            elements.forEach(each -> encoded.addElements(Nesting.encode(element, each, depth + 1)));
            return Value.newBuilder().setList(encoded).build();
        }

        @Override
        public List<T> decode(Value value, int depth) {
            if (!value.hasList()) {
                throw PlainCodec.mismatch(value, "a list", null);
            }
            List<T> decoded = new ArrayList<>(value.getList().getElementsCount());
            value.getList().getElementsList().forEach(each -> decoded.add(Nesting.decode(element, each, depth + 1)));
            return Collections.unmodifiableList(decoded);
        }

        @Override
        public ValueCodec<List<T>> strict() {
            return new OfList<>(element.strict());
        }
    }

    /**
     * Encodes a set as a list in the order of the encoded bytes, because equal sets with different iteration orders
     * must have equal encoded values.
     */
    record OfSet<T extends @Nullable Object>(ValueCodec<T> element) implements ValueCodec<Set<T>> {
        @Override
        public Value encode(Set<T> set, int depth) {
            return encodeAll(set, depth);
        }

        Value encodeAll(Collection<T> set, int depth) {
            List<Value> elements = new ArrayList<>(set.size());
            int variants = Variants.count();
            set.forEach(each -> elements.add(Nesting.encode(element, each, depth + 1)));
            Value list = Value.newBuilder()
                    .setList(ListValue.newBuilder().addAllElements(CanonicalForm.sorted(elements, each -> each)))
                    .build();
            if (elements.size() > 1 && Variants.count() != variants) {
                Variants.reportSet(list);
            }
            return list;
        }

        @Override
        public Set<T> decode(Value value, int depth) {
            return Collections.unmodifiableSet(DecodedKeys.set(new OfList<>(element).decode(value, depth)));
        }
    }

    public record OfMap<K extends @Nullable Object, V extends @Nullable Object>(ValueCodec<K> key, ValueCodec<V> value)
            implements ValueCodec<Map<K, V>> {
        @Override
        public Value encode(Map<K, V> map, int depth) {
            MapValue.Builder encoded = MapValue.newBuilder();
            map.forEach((k, v) -> encoded.addEntries(MapEntry.newBuilder()
                    .setKey(Nesting.encode(key, k, depth + 1))
                    .setValue(Nesting.encode(value, v, depth + 1))));
            if (encoded.getEntriesCount() > 1) {
                Variants.report();
            }
            return Value.newBuilder().setMap(encoded).build();
        }

        @Override
        public Map<K, V> decode(Value from, int depth) {
            if (!from.hasMap()) {
                throw PlainCodec.mismatch(from, "a map", null);
            }
            List<K> keys = new ArrayList<>();
            List<V> values = new ArrayList<>();
            for (MapEntry entry : from.getMap().getEntriesList()) {
                keys.add(Nesting.decode(key, entry.getKey(), depth + 1));
                values.add(Nesting.decode(value, entry.getValue(), depth + 1));
            }
            return Collections.unmodifiableMap(DecodedKeys.map(keys, values));
        }

        @Override
        public ValueCodec<Map<K, V>> strict() {
            return new OfMap<>(key.strict(), value.strict());
        }
    }
}
