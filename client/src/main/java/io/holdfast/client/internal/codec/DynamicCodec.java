// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.client.codec.OpaqueFormat;
import io.holdfast.client.codec.StandardCodec;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.Hints;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Value;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of the {@link StandardCodec}.
 *
 * <p>An instance keeps the codecs, and thus the classes, that it has found. So no static field may refer to one.
 */
public final class DynamicCodec implements StandardCodec, ValueCodec<@Nullable Object> {
    private static final String RECORD = "record:";
    private static final String ENUM = "enum:";
    private static final String JDK = "jdk:";
    private static final String ARRAY = "jdk-array:";
    private static final Map<String, Class<?>> BUILT_IN = Map.of("instant", Instant.class, "uuid", UUID.class);

    private final Map<String, Registered> registered;
    private final @Nullable Set<Class<?>> readable;
    private final @Nullable ReferenceResolver references;
    private final ClassFinder finder;
    private final boolean refusesChanges;
    private final TypedCodecs types = new TypedCodecs(this);
    private final DynamicCodec strict;

    private record Registered(Class<?> type, ValueCodec<Object> codec) {}

    private DynamicCodec(
            Map<String, Registered> registered,
            @Nullable Set<Class<?>> readable,
            @Nullable ReferenceResolver references,
            ClassFinder finder,
            boolean refusesChanges) {
        this.registered = registered;
        this.readable = readable;
        this.references = references;
        this.finder = finder;
        this.refusesChanges = refusesChanges;
        this.strict = new DynamicCodec(this);
    }

    /** Creates the strict form of a codec. */
    private DynamicCodec(DynamicCodec lenient) {
        this.registered = lenient.registered;
        this.readable = lenient.readable;
        this.references = lenient.references;
        this.finder = lenient.finder;
        this.refusesChanges = lenient.refusesChanges;
        this.strict = this;
    }

    /** Returns a new codec that does not decode references. */
    public static DynamicCodec plain() {
        return new DynamicCodec(Map.of(), null, null, new ClassFinder().withCaller(), false);
    }

    @Override
    public <T> DynamicCodec with(String name, Class<T> type, Function<T, byte[]> write, Function<byte[], T> read) {
        return with(name, type, () -> new OpaqueCodec<>(name, write, read));
    }

    @Override
    public <T> DynamicCodec with(String name, Class<T> type, OpaqueFormat<T> format) {
        return with(name, type, () -> new FormatCodec<>(name, format));
    }

    private <T> DynamicCodec with(String name, Class<T> type, Supplier<ValueCodec<T>> codec) {
        if (name.isEmpty() || name.startsWith(RECORD) || name.startsWith(ENUM) || BUILT_IN.containsKey(name)) {
            throw new IllegalArgumentException("'" + name + "' cannot be the name of the codec for " + type.getName()
                    + ". Use a name that is not empty and not reserved.");
        }
        Map<String, Registered> more = new LinkedHashMap<>(registered);
        more.remove(name); // the class is encoded with the name that was registered last
        more.put(name, new Registered(type, new MappedCodec<>(codec.get(), type::cast, read -> read)));
        return new DynamicCodec(Collections.unmodifiableMap(more), readable, references, finder, refusesChanges);
    }

    @Override
    public DynamicCodec readingOnly(Class<?>... classes) {
        Arrays.stream(classes).forEach(type -> finder.add(type.getClassLoader()));
        Set<Class<?>> current =
                Arrays.stream(classes).map(FormerTypes::current).collect(Collectors.toUnmodifiableSet());
        return new DynamicCodec(registered, current, references, finder, refusesChanges);
    }

    @Override
    public DynamicCodec refusingChanges() {
        return new DynamicCodec(registered, readable, references, finder, true);
    }

    boolean refusesChanges() {
        return refusesChanges;
    }

    /** Returns this codec with support for references to shared objects. */
    public DynamicCodec boundTo(ReferenceResolver client) {
        return new DynamicCodec(registered, readable, client, finder.withCaller(), refusesChanges);
    }

    @Override
    @SuppressWarnings("unchecked") // the codec that is found for a class has its type
    public <T> ValueCodec<T> typed(Class<T> type) {
        finder.add(type.getClassLoader());
        return (ValueCodec<T>) types.root(DeclaredType.of(type));
    }

    /**
     * Returns the codec for a type that may be generic, for example {@code List<Instant>}.
     *
     * @throws IllegalArgumentException if the type is not supported
     */
    @Override
    @SuppressWarnings("deprecation") // only applications should not call it
    public ValueCodec<Object> typed(Type type) {
        return types.root(DeclaredType.of(type));
    }

    @Override
    @SuppressWarnings("unchecked") // Object is any type
    public ValueCodec<Object> objects() {
        return (ValueCodec<Object>) (ValueCodec<?>) this;
    }

    @Override
    public DynamicCodec strict() {
        return strict;
    }

    @SuppressWarnings("ReferenceEquality") // the strict form is its own strict form
    boolean isStrict() {
        return strict == this;
    }

    TypedCodecs types() {
        return types;
    }

    boolean isRegistered(Class<?> type) {
        return registration(type) != null;
    }

    private @Nullable Registered registration(Class<?> type) {
        @Nullable Registered last = null;
        for (Registered each : registered.values()) {
            last = each.type() == type ? each : last;
        }
        return last;
    }

    @Override
    public Value encode(@Nullable Object value, int depth) {
        if (value == null) {
            return WireValues.NULL;
        }
        Registered known = registration(value.getClass());
        if (known != null) {
            return (isStrict() ? known.codec().strict() : known.codec()).encode(value, depth);
        }
        if (value instanceof SharedObject object) { // checked first, because it can also be a List or a Map
            if (object instanceof SharedKeyLock) {
                throw new IllegalArgumentException(
                        "A value cannot refer to " + object + ". Store its table and its key instead.");
            }
            return WireValues.reference(references == null ? object.id() : references.idOf(object));
        }
        if (value instanceof List<?> list) {
            return new CollectionCodecs.OfList<@Nullable Object>(this).encodeAll(Arrays.asList(list.toArray()), depth);
        }
        if (value instanceof Set<?> set) {
            return new CollectionCodecs.OfSet<@Nullable Object>(this).encodeAll(Arrays.asList(set.toArray()), depth);
        }
        if (value instanceof Map<?, ?> map) {
            return encodeMap(map, depth);
        }
        return encodeByClass(value, DeclaredType.UNKNOWN, depth);
    }

    @SuppressWarnings("unchecked") // the map is only read
    private Value encodeMap(Map<?, ?> map, int depth) {
        return new CollectionCodecs.OfMap<@Nullable Object, @Nullable Object>(this, this)
                .encode((Map<@Nullable Object, @Nullable Object>) map, depth);
    }

    /**
     * Encodes a value that is no collection.
     *
     * @param declared provides the type arguments; it has no effect on the encoded value
     */
    Value encodeByClass(Object value, DeclaredType declared, int depth) {
        Class<?> type = storedClass(value);
        String tag = tagOf(type);
        if (tag != null) {
            return tagged(tag, declared.subtype(type), value, depth);
        }
        if (ScalarCodecs.of(type) == null) {
            throw new IllegalArgumentException(
                    "A " + value.getClass().getName() + " cannot be stored. Make the class a record, or register a "
                            + "codec: HoldfastClient.builder().codec(Codecs.standard().with(name, type, toBytes, "
                            + "fromBytes)).");
        }
        return types.of(DeclaredType.of(type)).encode(value, depth);
    }

    private static Class<?> storedClass(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.getDeclaringClass();
        }
        return value instanceof ZoneId ? ZoneId.class : value.getClass();
    }

    /** Returns the codec name of the opaque values of a class, or null if its values are not opaque. */
    private static @Nullable String tagOf(Class<?> type) {
        if (type.isRecord() || type.isEnum()) {
            return (type.isRecord() ? RECORD : ENUM) + type.getName();
        }
        if (type == Instant.class || type == UUID.class) {
            return type == Instant.class ? "instant" : "uuid";
        }
        if (type.isArray() && type != byte[].class) {
            return ARRAY + type.getName();
        }
        return type == Optional.class || TextCodecs.of(type) != null ? JDK + type.getSimpleName() : null;
    }

    /** Counts an Optional as a level, because nothing else would limit a chain of them. */
    private static int payloadDepth(Class<?> type, int depth) {
        return type == Optional.class ? depth + 1 : depth;
    }

    private Value tagged(String tag, DeclaredType declared, Object value, int depth) {
        Class<?> type = declared.raw();
        if (registered.containsKey(tag)) {
            throw new IllegalArgumentException("A " + type.getTypeName() + " cannot be stored, because the name '" + tag
                    + "' is registered for another class. Register a codec for it under another name.");
        }
        int variants = Variants.count();
        Value plain = Nesting.encode(types.payload(declared), value, payloadDepth(type, depth));
        if (WireValues.hasReference(plain)) {
            throw new IllegalArgumentException(
                    "A shared object inside a " + type.getName() + " would be hidden from the cluster, which may "
                            + "then reclaim it. Use the typed codec: client.codec("
                            + type.getSimpleName() + ".class).");
        }
        Value opaque = WireValues.opaque(tag, plain.toByteString());
        if (Variants.count() != variants) {
            Variants.reportPayload(opaque, plain);
        }
        return opaque;
    }

    /** Returns whether this codec gives such a name to opaque values that can contain other values. */
    static boolean hasValueAsPayload(String tag) {
        return tag.startsWith(RECORD) || tag.startsWith(ARRAY) || tag.equals(JDK + Optional.class.getSimpleName());
    }

    @Override
    public @Nullable Object decode(Value value, int depth) {
        return switch (value.getKindCase()) {
            case NULL -> null;
            case BOOLEAN -> value.getBoolean();
            case INTEGER -> value.getInteger();
            case REAL -> value.getReal();
            case BIG_INTEGER -> new BigInteger(value.getBigInteger().toByteArray());
            case TEXT -> value.getText();
            case BINARY -> value.getBinary().toByteArray();
            case LIST ->
                Hints.isSet(value.getList())
                        ? new CollectionCodecs.OfSet<@Nullable Object>(this).decode(value, depth)
                        : new CollectionCodecs.OfList<@Nullable Object>(this).decode(value, depth);
            case MAP -> new CollectionCodecs.OfMap<@Nullable Object, @Nullable Object>(this, this).decode(value, depth);
            case REFERENCE -> resolveOrNull(value);
            case OPAQUE -> decode(value.getOpaque(), DeclaredType.UNKNOWN, depth);
            case KIND_NOT_SET ->
                throw new DecodingException("The value has a kind that this client does not support. Use a client of "
                        + "the version of the cluster.");
        };
    }

    private @Nullable SharedObject resolveOrNull(Value value) {
        try {
            return resolve(value);
        } catch (ObjectDeletedException e) {
            return null;
        }
    }

    /**
     * Returns the object that a reference refers to.
     *
     * @throws ObjectDeletedException if the object was deleted
     */
    SharedObject resolve(Value value) {
        long object = value.getReference().getObject();
        if (references == null) {
            throw new DecodingException("A reference to object " + object + " can only be decoded by a codec of a "
                    + "client: client.codec() or client.codec(type).");
        }
        return references.resolve(object);
    }

    /** Decodes an opaque value with the class of its tag, and with the type arguments of the declared type. */
    @Nullable
    Object decode(Opaque opaque, DeclaredType declared, int depth) {
        String tag = opaque.getCodec();
        Registered known = registered.get(tag);
        if (known != null) {
            return known.codec().decode(Value.newBuilder().setOpaque(opaque).build(), depth);
        }
        Class<?> type = builtIn(tag);
        if (type == null) {
            type = classOf(tag);
        }
        try {
            Value payload = Value.parseFrom(opaque.getPayload());
            return Nesting.decode(types.payload(declared.subtype(type)), payload, payloadDepth(type, depth));
        } catch (InvalidProtocolBufferException e) {
            throw new DecodingException("The payload of a value of codec '" + tag + "' is damaged", e);
        }
    }

    private @Nullable Class<?> builtIn(String tag) {
        if (tag.startsWith(ARRAY + "[")) { // no code of the component's class runs, and each element has its own tag
            return finder.load(tag.substring(ARRAY.length()));
        }
        if (tag.startsWith(JDK)) {
            String name = tag.substring(JDK.length());
            return name.equals(Optional.class.getSimpleName()) ? Optional.class : TextCodecs.named(name);
        }
        return BUILT_IN.get(tag);
    }

    private Class<?> classOf(String tag) {
        boolean isRecord = tag.startsWith(RECORD);
        if (!isRecord && !tag.startsWith(ENUM)) {
            throw new DecodingException("No codec '" + tag + "' is known here. Register it: "
                    + "HoldfastClient.builder().codec(Codecs.standard().with(\"" + tag + "\", …)).");
        }
        Class<?> type = FormerTypes.current(finder.load(tag.substring(tag.indexOf(':') + 1)));
        if (isRecord ? !type.isRecord() : !type.isEnum()) {
            throw new DecodingException(type.getName() + " is no " + (isRecord ? "record" : "enum") + " here");
        }
        if (readable != null && !readable.contains(type)) {
            throw new DecodingException(type.getName()
                    + " is not among the classes that this client may read. Add it to" + " readingOnly(…).");
        }
        return type;
    }
}
