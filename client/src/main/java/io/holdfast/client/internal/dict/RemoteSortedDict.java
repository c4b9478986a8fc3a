// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import com.google.protobuf.ByteString;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.dict.KeyRange;
import io.holdfast.client.dict.SharedSortedDict;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.Parameters;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A sorted dict of the cluster. */
public final class RemoteSortedDict<V> extends RemoteDict<String, V> implements SharedSortedDict<V> {
    RemoteSortedDict(ObjectRef object, Codec<String> keys, Codec<V> values, CommandExecutor executor) {
        this(new DictRequests(object, KeyBounds.ALL), EntryCodec.of(keys, values, executor));
    }

    private RemoteSortedDict(DictRequests requests, EntryCodec<String, V> codec) {
        super(requests, codec);
    }

    /** Opens or creates a sorted dict. */
    public static <V> SharedSortedDict<V> openSorted(ObjectOpener opener, Codec<String> keys, Codec<V> values) {
        Parameters.Builder parameters =
                Parameters.newBuilder().setDict(DictParameters.newBuilder().setSorted(true));
        return new RemoteSortedDict<>(opener.open(parameters), keys, values, opener.executor());
    }

    @Override
    public KeyRange<V> withPrefix(String prefix) {
        return new RemoteKeyRange<>(this, KeyBounds.withPrefix(bytes(prefix)));
    }

    @Override
    public KeyRange<V> range(@Nullable String from, @Nullable String to) {
        KeyBounds bounds =
                new KeyBounds(from == null ? ByteString.EMPTY : bytes(from), to == null ? null : bytes(to), false);
        if (bounds.isInverted()) {
            throw new IllegalArgumentException("The range begins at '" + from + "', after its end '" + to
                    + "'. Pass the lesser key first, and call descending() to read backwards.");
        }
        return new RemoteKeyRange<>(this, bounds);
    }

    /** Returns the UTF-8 bytes of a key. */
    ByteString bytes(String key) {
        return codec.key(key).getTextBytes();
    }

    /** Returns a view whose pages have only these keys. */
    RemoteSortedDict<V> within(KeyBounds bounds) {
        return new RemoteSortedDict<>(requests.within(bounds), codec);
    }

    @Override
    public Optional<Map.Entry<String, @Nullable V>> popFirst() {
        return executor.execute(requests.<Optional<Map.Entry<String, @Nullable V>>>popFirst(codec::removed));
    }

    @Override
    public CompletableFuture<Optional<Map.Entry<String, @Nullable V>>> popFirstAsync() {
        return executor.executeAsync(requests.<Optional<Map.Entry<String, @Nullable V>>>popFirst(codec::removed));
    }

    @Override
    public RemoteSortedDict<V> expiringAfter(Duration ttl) {
        return new RemoteSortedDict<>(expiring(ttl), codec);
    }

    @Override
    public SharedSortedDict<V> boundToSession() {
        return new RemoteSortedDict<>(requests.boundToSession(0), codec);
    }

    @Override
    public SharedSortedDict<V> guardedBy(LockHandle held) {
        return new RemoteSortedDict<>(
                requests, new EntryCodec<>(codec.keys(), codec.values(), executor.guardedBy(held)));
    }

    @Override
    public SharedSortedDict<V> guardedBy(Guard guard) {
        return new RemoteSortedDict<>(
                requests, new EntryCodec<>(codec.keys(), codec.values(), executor.guarded(guard)));
    }
}
