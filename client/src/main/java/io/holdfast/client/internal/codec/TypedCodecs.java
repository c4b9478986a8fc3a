// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.protocol.v1.Value;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the codec of a Java type, according to the table in {@link io.holdfast.client.codec.Codec}. */
final class TypedCodecs {
    private final DynamicCodec standard;
    private final Map<Class<?>, ValueCodec<Object>> made = new ConcurrentHashMap<>();

    TypedCodecs(DynamicCodec standard) {
        this.standard = standard;
    }

    /** Returns the codec of a class. The codec must only be used for values of that class. */
    ValueCodec<Object> of(Class<?> type) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        ValueCodec<Object> known = made.get(boxed);
        if (known == null) {
            known = make(FormerTypes.current(boxed));
            made.put(boxed, known);
        }
        return known;
    }

    private ValueCodec<Object> make(Class<?> type) {
        ValueCodec<?> scalar = ScalarCodecs.of(type);
        if (scalar != null) {
            return erased(scalar);
        }
        if (standard.isRegistered(type) || type == Object.class || isCollection(type)) {
            return dynamic(type);
        }
        if (type.isRecord()) {
            return record(type);
        }
        if (type.isEnum()) {
            return erased(enumCodec(type));
        }
        if (FormerTypes.isSharedObject(type)) {
            return dynamic(type);
        }
        throw new IllegalArgumentException(
                "There is no codec for " + type.getName() + ". Make the class a record, register a codec with "
                        + "Codecs.standard().with(name, " + type.getSimpleName()
                        + ".class, toBytes, fromBytes) for the client's builder, or use Codecs.mapping(…).");
    }

    private static boolean isCollection(Class<?> type) {
        return type == List.class || type == Collection.class || type == Map.class;
    }

    /**
     * Creates the codec of a record. A record can contain its own type, so the codecs of the components are looked up
     * when they are first used.
     */
    private ValueCodec<Object> record(Class<?> type) {
        return erased(new RecordCodec<>(type, component -> new LazyCodec(this, component)));
    }

    /** Returns the dynamic codec with a check of the type. */
    private ValueCodec<Object> dynamic(Class<?> type) {
        return new OfType(standard, type);
    }

    private static ValueCodec<?> enumCodec(Class<?> type) {
        return new PlainCodec<Object>(
                "the name of a " + type.getName(),
                constant -> WireValues.text(((Enum<?>) type.cast(constant)).name()),
                value -> value.hasText() ? constantOf(type, value.getText()) : null);
    }

    static @Nullable Object constantOf(Class<?> type, String name) {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        return null;
    }

    /** Returns the codec of a generic type, as declared by a record component or a method. */
    ValueCodec<Object> of(Type type) {
        if (type instanceof Class<?> plain) {
            return of(plain);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            Type[] arguments = generic.getActualTypeArguments();
            if (raw == List.class || raw == Collection.class) {
                return erased(new CollectionCodecs.OfList<>(nullable(arguments[0])));
            }
            if (raw == Set.class) {
                return erased(new CollectionCodecs.OfSet<>(nullable(arguments[0])));
            }
            if (raw == Map.class) {
                return erased(new CollectionCodecs.OfMap<>(nullable(arguments[0]), nullable(arguments[1])));
            }
            if (raw == Optional.class) {
                return erased(new CollectionCodecs.OfOptional(nullable(arguments[0])));
            }
            return of(raw);
        }
        return dynamic(Object.class);
    }

    private ValueCodec<@Nullable Object> nullable(Type type) {
        return new CollectionCodecs.OfNullable<>(of(type));
    }

    @SuppressWarnings("unchecked") // callers use the codec only for its type
    private static ValueCodec<Object> erased(ValueCodec<?> codec) {
        return (ValueCodec<Object>) codec;
    }

    private record OfType(DynamicCodec standard, Class<?> type) implements ValueCodec<Object> {
        @Override
        public Value encode(Object value, int depth) {
            return standard.encode(value, depth);
        }

        @Override
        public Object decode(Value value, int depth) {
            @Nullable Object decoded;
            try {
                decoded = value.hasReference() ? standard.resolve(value) : standard.decode(value, depth);
            } catch (IllegalArgumentException e) {
                throw PlainCodec.mismatch(value, type.getName(), e);
            }
            if (decoded == null || !type.isInstance(decoded)) {
                throw PlainCodec.mismatch(value, type.getName(), null);
            }
            return decoded;
        }
    }

    private record LazyCodec(TypedCodecs codecs, Type type) implements ValueCodec<Object> {
        @Override
        public Value encode(Object value, int depth) {
            return Nesting.encode(codecs.of(type), value, depth);
        }

        @Override
        public Object decode(Value value, int depth) {
            return Nesting.decode(codecs.of(type), value, depth);
        }
    }
}
