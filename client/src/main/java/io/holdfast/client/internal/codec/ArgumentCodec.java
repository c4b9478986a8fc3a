// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Codec of a value that is declared with a type variable or a wildcard.
 *
 * <p>The value always has the bytes that the standard codec gives it, because a reader may not know the type argument.
 * The argument only restores what these bytes do not distinguish, such as an Integer or a Set. A stored value that does
 * not fit the argument is decoded as the standard codec decodes it.
 */
final class ArgumentCodec implements ValueCodec<@Nullable Object> {
    private static final Logger LOG = LoggerFactory.getLogger(ArgumentCodec.class);

    /** The names of the classes that have caused a warning. The classes of the program bound it. */
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    /** The scalars that the standard codec decodes as another class. */
    private static final Set<Class<?>> WIDENED =
            Set.of(Byte.class, Short.class, Integer.class, BigInteger.class, Float.class, Character.class);

    private static final Set<Class<?>> CONTAINERS =
            Set.of(Iterable.class, Collection.class, List.class, Set.class, Map.class);

    private final DynamicCodec standard;
    private final DeclaredType type;

    private ArgumentCodec(DynamicCodec standard, DeclaredType type) {
        this.standard = standard;
        this.type = type;
    }

    /** Returns the codec of a type argument. The argument Object asks for the general types of the standard codec. */
    static ValueCodec<@Nullable Object> of(DynamicCodec standard, DeclaredType type) {
        boolean isObject = type.raw() == Object.class && type.origin() != DeclaredType.Origin.BOUND;
        return isObject ? standard : new ArgumentCodec(standard, type);
    }

    /** Returns the codec of the elements, keys or values. The arguments of other classes may mean something else. */
    private ValueCodec<@Nullable Object> content(int index) {
        return of(standard, CONTAINERS.contains(type.raw()) ? type.argument(index) : DeclaredType.UNKNOWN);
    }

    @Override
    @SuppressWarnings("unchecked") // the map is only read
    public Value encode(@Nullable Object value, int depth) {
        if (value == null || value instanceof SharedObject || standard.isRegistered(value.getClass())) {
            return standard.encode(value, depth);
        }
        if (standard.isStrict() && changesItsType(value)) {
            reportChange(value.getClass().getName());
        }
        if (value instanceof List<?> list) {
            return new CollectionCodecs.OfList<@Nullable Object>(content(0))
                    .encodeAll(Arrays.asList(list.toArray()), depth);
        }
        if (value instanceof Set<?> set) {
            return new CollectionCodecs.OfSet<@Nullable Object>(content(0))
                    .encodeAll(Arrays.asList(set.toArray()), depth);
        }
        if (value instanceof Map<?, ?> map) {
            return maps().encode((Map<@Nullable Object, @Nullable Object>) map, depth);
        }
        return standard.encodeByClass(value, type, depth);
    }

    private void reportChange(String className) {
        if (standard.refusesChanges()) {
            throw new RoundTrip.ChangedPart(change(className));
        }
        if (REPORTED.add(className)) {
            LOG.warn("stored value changes its type: {}", change(className));
        }
    }

    private String change(String className) {
        return "A " + className + " would be read as another type, "
                + "because it is declared with a type variable or a wildcard that the codec knows as "
                + type.raw().getName() + ". Store it in a record that names the type, as in record "
                + "Job(Box<Integer> tries, Box<Set<String>> tags), or use a Long, Double, String, List or Map.";
    }

    private ValueCodec<Map<@Nullable Object, @Nullable Object>> maps() {
        return new CollectionCodecs.OfMap<@Nullable Object, @Nullable Object>(content(0), content(1));
    }

    private boolean changesItsType(Object value) {
        Class<?> declared = type.raw();
        if (value instanceof List) {
            return declared.isInstance(value) && !declared.isAssignableFrom(List.class);
        }
        if (value instanceof Set) {
            return declared != Set.class;
        }
        if (value instanceof Map) {
            return declared.isInstance(value) && !declared.isAssignableFrom(Map.class);
        }
        boolean staysBig = value instanceof BigInteger big && big.bitLength() >= Long.SIZE;
        return WIDENED.contains(value.getClass()) && value.getClass() != declared && !staysBig;
    }

    @Override
    public @Nullable Object decode(Value value, int depth) {
        if (value.hasList()) {
            return type.raw() == Set.class
                    ? new CollectionCodecs.OfSet<@Nullable Object>(content(0)).decode(value, depth)
                    : new CollectionCodecs.OfList<@Nullable Object>(content(0)).decode(value, depth);
        }
        if (value.hasMap()) {
            return maps().decode(value, depth);
        }
        if (value.hasOpaque()) {
            return standard.decode(value.getOpaque(), type, depth);
        }
        Object exact = WIDENED.contains(type.raw()) && ScalarCodecs.of(type.raw()) instanceof PlainCodec<?> scalar
                ? scalar.decoder().apply(value)
                : null;
        return exact != null ? exact : standard.decode(value, depth);
    }
}
