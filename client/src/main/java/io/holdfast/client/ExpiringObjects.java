// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.object.ObjectOpener;

/** The factory of {@link HoldfastClient#withTtl}. */
final class ExpiringObjects extends ObjectFactory {
    private final ObjectFactory client;
    private final long ttlNanos;

    ExpiringObjects(ObjectFactory client, long ttlNanos) {
        this.client = client;
        this.ttlNanos = ttlNanos;
    }

    @Override
    ObjectOpener named(String name) {
        return new ObjectOpener(client.named(name).executor(), name, ttlNanos);
    }

    @Override
    ObjectOpener anonymous() {
        throw new IllegalStateException("An object without a name has no time to live. Give it a name, or store it in"
                + " an object with a time to live.");
    }

    @Override
    DynamicCodec dynamicCodec() {
        return client.dynamicCodec();
    }
}
