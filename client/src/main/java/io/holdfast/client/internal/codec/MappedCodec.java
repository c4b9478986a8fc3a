// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.protocol.v1.Value;
import java.util.function.Function;

/** A codec that converts values to another type and encodes them with the codec of that type. */
public record MappedCodec<T, U>(ValueCodec<U> codec, Function<T, U> to, Function<U, T> from) implements ValueCodec<T> {
    @Override
    public Value encode(T value, int depth) {
        return codec.encode(to.apply(value), depth);
    }

    @Override
    public T decode(Value value, int depth) {
        return from.apply(codec.decode(value, depth));
    }

    @Override
    public ValueCodec<T> strict() {
        return new MappedCodec<>(codec.strict(), to, from);
    }
}
