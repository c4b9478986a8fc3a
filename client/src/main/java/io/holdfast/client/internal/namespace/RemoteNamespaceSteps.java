// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.namespace;

import io.holdfast.client.internal.codec.CollectionCodecs;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.RoundTrip;
import io.holdfast.client.internal.codec.ValueCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.namespace.NamespaceSteps;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.protocol.v1.Value;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a namespace. */
record RemoteNamespaceSteps(NamespaceRequests requests, DynamicCodec codec, CommandExecutor executor)
        implements NamespaceSteps {
    @Override
    public Read<@Nullable Object> get(String name) {
        return this.<@Nullable Object>read(name, codec);
    }

    @Override
    public <T> Read<@Nullable T> get(String name, Class<T> type) {
        return this.<@Nullable T>read(name, new CollectionCodecs.OfNullable<>(codec.typed(type)));
    }

    @Override
    public Read<Boolean> contains(String name) {
        return RemoteRead.ofFlag(executor, requests.contains(name));
    }

    @Override
    public Step<@Nullable Void> set(String name, @Nullable Object value) {
        return RemoteStep.of(
                executor, requests.set(name, executor.limits().checkedValue(RoundTrip.encode(codec, value))));
    }

    @Override
    public Step<Boolean> delete(String name) {
        return RemoteStep.of(executor, requests.delete(name, deleted -> deleted));
    }

    @SuppressWarnings("NullAway") // T is nullable
    private <T extends @Nullable Object> Read<T> read(String name, ValueCodec<T> as) {
        ContentCodec<T> content = ContentCodec.exactly(as);
        return RemoteRead.<T>ofEntry(
                executor,
                requests.<@Nullable Value>get(name, found -> found.hasValue() ? found.getValue() : null),
                value -> value == null ? null : content.decode(value),
                value -> executor.limits().checkedValue(content.encodeToMatch(value)));
    }
}
