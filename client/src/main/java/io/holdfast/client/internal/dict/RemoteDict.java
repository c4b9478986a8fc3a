// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.dict.DictInfo;
import io.holdfast.client.dict.DictSteps;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.dict.StaleDict;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A dict of the cluster. */
public sealed class RemoteDict<K, V> extends DictMap<K, V> permits RemoteSortedDict {
    private final ObjectRef object;

    RemoteDict(ObjectRef object, Codec<K> keys, Codec<V> values, CommandExecutor executor) {
        this(new DictRequests(object, null), EntryCodec.of(keys, values, executor));
    }

    RemoteDict(DictRequests requests, EntryCodec<K, V> codec) {
        super(requests, codec);
        this.object = requests.object();
    }

    /** Opens or creates a dict. */
    public static <K, V> SharedDict<K, V> open(ObjectOpener opener, Codec<K> keys, Codec<V> values) {
        Parameters.Builder parameters = Parameters.newBuilder().setDict(DictParameters.getDefaultInstance());
        return new RemoteDict<>(opener.open(parameters), keys, values, opener.executor());
    }

    @Override
    public long id() {
        return object.id();
    }

    @Override
    public String clusterId() {
        return executor.client().clusterId();
    }

    @Override
    public String name() {
        return object.name();
    }

    @Override
    public DictInfo inspect() {
        return executor.query(Inspections.of(id(), DictKind.KIND));
    }

    @Override
    public SharedDict<K, V> guardedBy(LockHandle held) {
        return with(executor.guardedBy(held));
    }

    @Override
    public SharedDict<K, V> guardedBy(Guard guard) {
        return with(executor.guarded(guard));
    }

    private SharedDict<K, V> with(CommandExecutor other) {
        return new RemoteDict<>(requests, new EntryCodec<>(codec.keys(), codec.values(), other));
    }

    @Override
    public RemoteDict<K, V> expiringAfter(Duration ttl) {
        return new RemoteDict<>(expiring(ttl), codec);
    }

    final DictRequests expiring(Duration ttl) {
        if (ttl.isZero() || ttl.isNegative()) {
            throw new IllegalArgumentException("The time to live is not positive: " + ttl);
        }
        return requests.expiringAfter(Timeouts.nanos(ttl));
    }

    @Override
    public SharedDict<K, V> boundToSession() {
        return new RemoteDict<>(requests.boundToSession(0), codec);
    }

    @Override
    public Registration register(K key, V value) {
        return Registrations.of(executor)
                .create(executor, requests, codec.key(key), codec.value(value))
                .begin();
    }

    @Override
    public CompletableFuture<Registration> registerAsync(K key, V value) {
        return Registrations.of(executor)
                .create(executor, requests, codec.key(key), codec.value(value))
                .beginAsync();
    }

    @Override
    public StaleDict<K, V> stale() {
        return new RemoteStaleDict<>(this);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        Value wanted = codec.lookup(key);
        return wanted == null ? null : executor.query(requests.get(wanted, codec::decodeOrNull));
    }

    @Override
    public CompletableFuture<@Nullable V> getAsync(K key) {
        Value wanted = codec.lookup(key);
        return wanted == null
                ? CompletableFuture.completedFuture(null)
                : executor.queryAsync(requests.get(wanted, codec::decodeOrNull));
    }

    @Override
    public V getOrThrow(K key) {
        Value wanted = codec.lookup(key);
        return wanted == null
                ? codec.decodeOrThrow(key, null)
                : executor.query(requests.get(wanted, found -> codec.decodeOrThrow(key, found)));
    }

    @Override
    public CompletableFuture<V> getOrThrowAsync(K key) {
        Value wanted = codec.lookup(key);
        return wanted == null
                ? CompletableFuture.failedFuture(EntryCodec.missing(key))
                : executor.queryAsync(requests.get(wanted, found -> codec.decodeOrThrow(key, found)));
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        Value wanted = codec.lookup(key);
        return wanted != null && executor.query(requests.containsKey(wanted));
    }

    @Override
    public CompletableFuture<Boolean> containsKeyAsync(K key) {
        Value wanted = codec.lookup(key);
        return wanted == null
                ? CompletableFuture.completedFuture(false)
                : executor.queryAsync(requests.containsKey(wanted));
    }

    @Override
    public CompletableFuture<Long> sizeAsLongAsync() {
        return executor.queryAsync(requests.size());
    }

    @Override
    public @Nullable V put(K key, V value) {
        return executor.execute(requests.put(codec.key(key), codec.value(value), codec::previous));
    }

    @Override
    public CompletableFuture<@Nullable V> putAsync(K key, V value) {
        return executor.executeAsync(requests.put(codec.key(key), codec.value(value), codec::previous));
    }

    @Override
    public @Nullable V put(K key, V value, Duration ttl) {
        return expiringAfter(ttl).put(key, value);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        return executor.execute(requests.putIfAbsent(codec.key(key), codec.value(value), codec::existing));
    }

    @Override
    public CompletableFuture<@Nullable V> putIfAbsentAsync(K key, V value) {
        return executor.executeAsync(requests.putIfAbsent(codec.key(key), codec.value(value), codec::existing));
    }

    @Override
    public V setDefault(K key, V value) {
        return executor.execute(
                requests.putIfAbsent(codec.key(key), codec.value(value), reply -> codec.valueAfter(reply, value)));
    }

    @Override
    public CompletableFuture<V> setDefaultAsync(K key, V value) {
        return executor.executeAsync(
                requests.putIfAbsent(codec.key(key), codec.value(value), reply -> codec.valueAfter(reply, value)));
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        Value wanted = codec.lookup(key);
        return wanted == null ? null : executor.execute(requests.remove(wanted, null, codec::previous));
    }

    @Override
    public CompletableFuture<@Nullable V> removeAsync(K key) {
        Value wanted = codec.lookup(key);
        return wanted == null
                ? CompletableFuture.completedFuture(null)
                : executor.executeAsync(requests.remove(wanted, null, codec::previous));
    }

    @Override
    public boolean remove(@Nullable Object key, @Nullable Object value) {
        Value wanted = codec.lookup(key);
        Value expected = codec.lookupValue(value);
        return wanted != null
                && expected != null
                && executor.execute(requests.remove(wanted, expected, DictReply::getDone));
    }

    @Override
    public CompletableFuture<Boolean> removeAsync(K key, V value) {
        Value wanted = codec.lookup(key);
        Value expected = codec.lookupValue(value);
        return wanted == null || expected == null
                ? CompletableFuture.completedFuture(false)
                : executor.executeAsync(requests.remove(wanted, expected, DictReply::getDone));
    }

    @Override
    public Optional<Map.Entry<K, @Nullable V>> popLast() {
        return executor.execute(requests.<Optional<Map.Entry<K, @Nullable V>>>popItem(codec::removed));
    }

    @Override
    public CompletableFuture<Optional<Map.Entry<K, @Nullable V>>> popLastAsync() {
        return executor.executeAsync(requests.<Optional<Map.Entry<K, @Nullable V>>>popItem(codec::removed));
    }

    @Override
    public @Nullable V replace(K key, V value) {
        return executor.execute(requests.replace(codec.key(key), null, codec.value(value), codec::previous));
    }

    @Override
    public CompletableFuture<@Nullable V> replaceAsync(K key, V value) {
        return executor.executeAsync(requests.replace(codec.key(key), null, codec.value(value), codec::previous));
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        return executor.execute(
                requests.replace(codec.key(key), codec.expected(expected), codec.value(value), DictReply::getDone));
    }

    @Override
    public CompletableFuture<Boolean> replaceAsync(K key, V expected, V value) {
        return executor.executeAsync(
                requests.replace(codec.key(key), codec.expected(expected), codec.value(value), DictReply::getDone));
    }

    @Override
    public void clear() {
        executor.execute(requests.clear());
    }

    @Override
    public CompletableFuture<@Nullable Void> clearAsync() {
        return executor.executeAsync(requests.clear());
    }

    @Override
    public void update(Map<? extends K, ? extends V> map) {
        executor.execute(bulk.update(map));
    }

    @Override
    public CompletableFuture<@Nullable Void> updateAsync(Map<? extends K, ? extends V> map) {
        return executor.executeAsync(bulk.update(map));
    }

    @Override
    public Map<K, V> copy() {
        return executor.reads().read(whole.copy());
    }

    @Override
    public CompletableFuture<Map<K, V>> copyAsync() {
        return executor.reads().readAsync(whole.copy());
    }

    @Override
    public DictSteps<K, V> step() {
        return new RemoteDictSteps<>(requests, codec, bulk);
    }
}
