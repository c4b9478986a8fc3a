// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Value;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the parts of one value that an equal value may encode differently: maps, which keep their order, NaNs, and the
 * bytes of an {@link io.holdfast.client.codec.OpaqueFormat}. The cluster sees through a map or a NaN, unless it is in
 * an opaque value or decides the order of a set. A value with such a hidden part gets a fingerprint.
 *
 * <p>An encoded value does not tell a map from a record, or a set from a list. So the codecs report these parts while
 * they encode them, to the instance of their thread.
 */
final class Variants {
    private static final ThreadLocal<@Nullable Variants> CURRENT = new ThreadLocal<>();

    private int parts;

    /** The canonical forms of the sets and opaque values that hide a varying part; null if there is none. */
    private @Nullable Map<Value, Value> hidden;

    private Variants() {}

    /** Encodes an outermost value, and adds a fingerprint if it needs one. */
    static Value encode(Supplier<Value> encoder) {
        Variants outer = CURRENT.get();
        Variants own = new Variants();
        Value value;
        try {
            CURRENT.set(own);
            value = encoder.get();
        } finally {
            CURRENT.set(outer);
        }
        return own.hidden == null
                ? value
                : value.toBuilder()
                        .setFingerprint(new CanonicalForm(own.hidden).fingerprint(value))
                        .build();
    }

    /** Returns whether this thread is encoding a value, so that a function of the application is the caller. */
    static boolean isEncoding() {
        return CURRENT.get() != null;
    }

    /** Returns the number of varying parts so far. A container compares it before and after it encodes its content. */
    static int count() {
        Variants own = CURRENT.get();
        return own == null ? 0 : own.parts;
    }

    /** Reports a map with several entries, or a NaN. */
    static void report() {
        Variants own = CURRENT.get();
        if (own != null) {
            own.parts++;
        }
    }

    /** Reports a set with several elements that contains a varying part. */
    static void reportSet(Value set) {
        Variants own = CURRENT.get();
        if (own != null) {
            own.hidden().put(set, new CanonicalForm(own.hidden()).ofSet(set));
        }
    }

    /** Reports an opaque value whose payload is a value with a varying part. */
    static void reportPayload(Value opaque, Value payload) {
        Variants own = CURRENT.get();
        if (own != null) {
            reportBytes(opaque, new CanonicalForm(own.hidden()).of(payload).toByteString());
        }
    }

    /** Reports an opaque value whose bytes vary. */
    static void reportBytes(Value opaque, ByteString canonical) {
        Variants own = CURRENT.get();
        if (own != null) {
            own.parts++;
            own.hidden().put(opaque, CanonicalForm.withPayload(opaque, canonical));
        }
    }

    @SuppressWarnings("IdentityHashMapUsage") // a set and a list can be equal values
    private Map<Value, Value> hidden() {
        if (hidden == null) {
            hidden = new IdentityHashMap<>();
        }
        return hidden;
    }
}
