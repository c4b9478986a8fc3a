// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.protocol.v1.Value;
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
    private final Map<Object, ValueCodec<Object>> made = new ConcurrentHashMap<>();

    TypedCodecs(DynamicCodec standard) {
        this.standard = standard;
    }

    /** Returns the codec of a type. The codec must only be used for values of that type. */
    ValueCodec<Object> of(DeclaredType type) {
        if (type.origin() != DeclaredType.Origin.NAMED) {
            return new OfType(standard, ArgumentCodec.of(standard, type), Object.class);
        }
        Object key = type.key();
        ValueCodec<Object> known = made.get(key);
        if (known == null) {
            known = make(type);
            made.put(key, known);
        }
        return known;
    }

    /** Returns the codec of a type like {@link #of}, with support for {@link ValueCodec#strict}. */
    ValueCodec<Object> root(DeclaredType type) {
        return new RootCodec(of(type), standard.strict().types().of(type));
    }

    private ValueCodec<Object> make(DeclaredType declared) {
        Class<?> type = declared.raw();
        ValueCodec<?> scalar = ScalarCodecs.of(type);
        if (scalar != null) {
            return erased(scalar);
        }
        ValueCodec<?> container = declared.arguments().isEmpty() ? null : container(declared);
        if (container != null) {
            return erased(container);
        }
        if (standard.isRegistered(type) || isDynamic(type)) {
            return dynamic(type);
        }
        if (type == Set.class) {
            return of(new DeclaredType(type, List.of(DeclaredType.UNKNOWN), DeclaredType.Origin.NAMED));
        }
        if (type.isArray()) {
            return new ArrayCodec(type, nullable(declared.argument(0)));
        }
        ValueCodec<?> text = TextCodecs.of(type);
        return text != null ? erased(text) : ofApplication(declared);
    }

    private ValueCodec<Object> ofApplication(DeclaredType declared) {
        Class<?> type = declared.raw();
        if (type.isRecord()) {
            return erased(new RecordCodec<>(type, component -> new LazyCodec(this, declared.member(component))));
        }
        if (type.isEnum()) {
            return erased(enumCodec(type));
        }
        if (FormerTypes.isSharedObject(type)) {
            return dynamic(type);
        }
        if (SealedCodec.supports(type)) {
            return new SealedCodec(declared, variant -> new LazyCodec(this, variant));
        }
        throw new IllegalArgumentException(
                "There is no codec for " + type.getName() + ". Make the class a record, register a codec with "
                        + "Codecs.standard().with(name, " + type.getSimpleName()
                        + ".class, toBytes, fromBytes) for the client's builder, or use Codecs.mapping(…).");
    }

    private static boolean isDynamic(Class<?> type) {
        return type == Object.class
                || type == List.class
                || type == Collection.class
                || type == Map.class
                || type == Optional.class;
    }

    /** Returns the dynamic codec with a check of the type. */
    private ValueCodec<Object> dynamic(Class<?> type) {
        return new OfType(standard, standard, type);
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

    /**
     * Returns the codec of the payload that the standard codec writes for a value. A registration does not apply to the
     * classes of the JDK here, because its values have a tag of their own.
     */
    ValueCodec<Object> payload(DeclaredType type) {
        if (type.raw() == Optional.class) {
            return erased(new CollectionCodecs.OfOptional(ArgumentCodec.of(standard, type.argument(0))));
        }
        if (type.raw().isArray()) {
            return new ArrayCodec(type.raw(), ArgumentCodec.of(standard, type.argument(0)));
        }
        ValueCodec<?> text = TextCodecs.of(type.raw());
        return text != null ? erased(text) : of(type);
    }

    /** Returns the codec of a collection or an Optional; null for another type. */
    private @Nullable ValueCodec<?> container(DeclaredType type) {
        Class<?> raw = type.raw();
        DeclaredType first = type.argument(0);
        if (raw == List.class) {
            return new CollectionCodecs.OfList<>(nullable(first));
        }
        if (raw == Collection.class) {
            return new CollectionCodecs.OfCollection<>(new CollectionCodecs.OfList<>(nullable(first)));
        }
        if (raw == Set.class) {
            return new CollectionCodecs.OfSet<>(nullable(first));
        }
        if (raw == Map.class) {
            return new CollectionCodecs.OfMap<>(nullable(first), nullable(type.argument(1)));
        }
        return raw == Optional.class ? new CollectionCodecs.OfOptional(nullable(first)) : null;
    }

    private ValueCodec<@Nullable Object> nullable(DeclaredType type) {
        ValueCodec<Object> codec = of(type);
        boolean losesEmpty = (Object) codec instanceof CollectionCodecs.OfOptional;
        return new CollectionCodecs.OfNullable<>(
                losesEmpty && standard.isStrict() ? new CollectionCodecs.OfPresent(codec) : codec);
    }

    @SuppressWarnings("unchecked") // callers use the codec only for its type
    private static ValueCodec<Object> erased(ValueCodec<?> codec) {
        return (ValueCodec<Object>) codec;
    }

    private record OfType(DynamicCodec standard, ValueCodec<@Nullable Object> content, Class<?> type)
            implements ValueCodec<Object> {
        @Override
        public Value encode(Object value, int depth) {
            return content.encode(value, depth);
        }

        @Override
        public Object decode(Value value, int depth) {
            @Nullable Object decoded;
            try {
                decoded = value.hasReference() ? standard.resolve(value) : content.decode(value, depth);
            } catch (IllegalArgumentException e) {
                throw PlainCodec.mismatch(value, type.getName(), e);
            }
            if (decoded == null || !type.isInstance(decoded)) {
                throw PlainCodec.mismatch(value, type.getName(), null);
            }
            return decoded;
        }
    }

    private record RootCodec(ValueCodec<Object> codec, ValueCodec<Object> strict) implements ValueCodec<Object> {
        @Override
        public Value encode(Object value, int depth) {
            return codec.encode(value, depth);
        }

        @Override
        public Object decode(Value value, int depth) {
            return codec.decode(value, depth);
        }
    }

    /** Looks up a codec when it is first used, because a record can contain its own type. */
    private static final class LazyCodec implements ValueCodec<Object> {
        private final TypedCodecs codecs;
        private final DeclaredType type;
        private volatile @Nullable ValueCodec<Object> codec;

        LazyCodec(TypedCodecs codecs, DeclaredType type) {
            this.codecs = codecs;
            this.type = type;
        }

        private ValueCodec<Object> codec() {
            ValueCodec<Object> known = codec;
            if (known == null) {
                known = codecs.of(type);
                codec = known;
            }
            return known;
        }

        @Override
        public Value encode(Object value, int depth) {
            return Nesting.encode(codec(), value, depth);
        }

        @Override
        public Object decode(Value value, int depth) {
            return Nesting.decode(codec(), value, depth);
        }
    }
}
