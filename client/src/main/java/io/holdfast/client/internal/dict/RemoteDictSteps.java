// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.DictSteps;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.Value;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a dict. */
record RemoteDictSteps<K, V>(DictRequests requests, EntryCodec<K, V> codec, BulkWrites<K, V> bulk)
        implements DictSteps<K, V> {
    @Override
    public Read<@Nullable V> get(K key) {
        return RemoteRead.<@Nullable V>ofEntry(
                codec.executor(),
                found(key),
                codec::decodeOrNull,
                value -> value == null ? null : codec.expected(value));
    }

    @Override
    public Read<@Nullable Long> revision(K key) {
        return RemoteRead.<@Nullable Long>ofRevision(
                codec.executor(),
                found(key).query(),
                answer -> answer.getDict().getFound().hasValue()
                        ? answer.getDict().getFound().getRevision()
                        : null);
    }

    @Override
    public Read<Boolean> containsKey(K key) {
        return RemoteRead.ofFlag(codec.executor(), requests.containsKey(codec.key(key)));
    }

    @Override
    public Read<Long> size() {
        return RemoteRead.ofCount(codec.executor(), requests.size());
    }

    @Override
    public Step<@Nullable V> put(K key, V value) {
        return RemoteStep.of(
                codec.executor(), requests.<@Nullable V>put(codec.key(key), codec.value(value), codec::previous));
    }

    @Override
    public Step<@Nullable V> putIfAbsent(K key, V value) {
        return conditional(requests.<@Nullable V>putIfAbsent(codec.key(key), codec.value(value), codec::existing));
    }

    @Override
    public Step<@Nullable V> replace(K key, V value) {
        return conditional(requests.<@Nullable V>replace(codec.key(key), null, codec.value(value), codec::previous));
    }

    @Override
    public Step<Boolean> replace(K key, V expected, V value) {
        return conditional(
                requests.replace(codec.key(key), codec.expected(expected), codec.value(value), DictReply::getDone));
    }

    @Override
    public Step<@Nullable V> remove(K key) {
        return conditional(requests.<@Nullable V>remove(codec.key(key), null, codec::previous));
    }

    @Override
    public Step<Boolean> remove(K key, V expected) {
        return conditional(requests.remove(codec.key(key), codec.expected(expected), DictReply::getDone));
    }

    @Override
    public Step<@Nullable Void> update(Map<? extends K, ? extends V> map) {
        return RemoteStep.of(codec.executor(), bulk.update(map));
    }

    @Override
    public Step<@Nullable Void> clear() {
        return RemoteStep.of(codec.executor(), requests.clear());
    }

    /** Returns a step that may change nothing. Without its result, a cache would wait for a change in an outage. */
    private <T extends @Nullable Object> Step<T> conditional(TypedCommand<T> command) {
        return RemoteStep.observed(
                codec.executor(), command, () -> OwnWrites.isCached(codec.executor(), requests.object()));
    }

    private TypedQuery<@Nullable Value> found(K key) {
        return requests.<@Nullable Value>get(codec.key(key), found -> found);
    }
}
