// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the contents of a container.
 *
 * <p>If a value cannot be decoded, the {@link DecodingException} contains the encoded value. So a value that a command
 * has removed from the cluster is not lost.
 */
public final class ContentCodec<T extends @Nullable Object> {
    private final ValueCodec<T> codec;

    private ContentCodec(ValueCodec<T> codec) {
        this.codec = codec;
    }

    /**
     * Creates the codec of elements, items and values. It decodes null, and references to deleted objects, as null:
     * clients in other languages can store nulls, even if this codec does not.
     */
    @SuppressWarnings("unchecked") // T may be a type without null, but other clients may write null
    public static <T extends @Nullable Object> ContentCodec<T> of(Codec<T> codec) {
        ValueCodec<Object> notNull = (ValueCodec<Object>) (ValueCodec<?>) ValueCodec.of(codec);
        return new ContentCodec<>((ValueCodec<T>) (ValueCodec<?>) new CollectionCodecs.OfNullable<>(notNull));
    }

    /** Creates the codec of keys and attributes, which are null only if the given codec decodes null. */
    public static <T extends @Nullable Object> ContentCodec<T> exactly(Codec<T> codec) {
        return new ContentCodec<>(ValueCodec.of(codec));
    }

    /** Returns a codec for a part that does not exist, such as the key of a value. It accepts no value. */
    public static ContentCodec<Void> none() {
        return new ContentCodec<>(new ValueCodec<Void>() {
            @Override
            public Value encode(Void value, int depth) {
                throw new IllegalArgumentException("No value is expected here.");
            }

            @Override
            public Void decode(Value value, int depth) {
                throw new DecodingException("No value is expected here. The name had an object of another kind.");
            }
        });
    }

    /** Returns a codec for a part that is always null, such as the value in the change of a set. */
    public static ContentCodec<Void> onlyNull() {
        return of(none().codec);
    }

    /** Encodes a value that is going to be stored. */
    public Value encode(T value) {
        return RoundTrip.encode(codec, value);
    }

    /** Encodes a key, or a value to compare with. It need not return equal, because it must match what is stored. */
    public Value encodeToMatch(T value) {
        return Variants.encode(() -> codec.encode(value, 1));
    }

    /**
     * Decodes a value that a read has returned.
     *
     * @throws DecodingException with the encoded value, regardless of the exception of the codec
     * @throws HoldfastException if the value contains a reference and the object cannot be looked up
     */
    public T decode(Value value) {
        try {
            return codec.decode(value, 1);
        } catch (DecodingException e) {
            throw e.raw().isEmpty() ? notDecodable(e, value) : e;
        } catch (HoldfastException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            throw notDecodable(e, value);
        }
    }

    private static DecodingException notDecodable(Throwable cause, Value value) {
        return new DecodingException(describe(cause), cause, List.of(new WireValue(value)), false);
    }

    /**
     * Decodes a value that a command has returned after it took effect.
     *
     * @throws DecodingException with the encoded value, regardless of the error
     */
    public T decodeTaken(Value value) {
        return taken(value, this::decode);
    }

    /** Decodes a value like {@link #decodeTaken}, with another function. */
    public static <T extends @Nullable Object> T taken(Value value, Function<Value, T> decoder) {
        return taken(List.of(value), () -> decoder.apply(value));
    }

    /** Decodes several values that belong together like {@link #decodeTaken}. */
    public static <T extends @Nullable Object> T taken(List<Value> values, Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (RuntimeException | Error e) { // also an Error: this exception has the only copy of the values
            throw new DecodingException(
                    "The command took effect, but its result cannot be decoded: " + describe(e)
                            + " raw() of this exception has the encoded form.",
                    e,
                    values.stream().map(WireValue::new).toList(),
                    true);
        }
    }

    private static String describe(Throwable cause) {
        String message = cause.getMessage();
        return cause instanceof DecodingException && message != null ? message : "The codec threw " + cause + ".";
    }
}
