// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Changes;
import java.time.Duration;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A map that is shared by all clients of a cluster. Its entries are in insertion order; a new value for an existing key
 * keeps the place of the entry.
 *
 * <pre>{@code
 * SharedDict<String, Job> jobs = client.dict("jobs", client.codec(String.class), client.codec(Job.class));
 * jobs.put("7", new Job("render", 3));
 * jobs.computeIfPresent("7", (id, job) -> job.withPriority(1));
 * }</pre>
 *
 * <p><b>Atomicity.</b> Each method is one atomic command, except the bulk methods. {@code compute*}, {@code merge} and
 * {@code replaceAll} are compare-and-set loops in the client: their functions may be called several times for a key,
 * and must have no side effects. {@link #update} is one command. {@code putAll} sends as many commands as necessary and
 * is not atomic.
 *
 * <p><b>Time to live.</b> Entries can expire ({@link #put(Object, Object, Duration)}, {@link #expiringAfter}),
 * according to the clock of the cluster. Each write to a key replaces its time to live. A write without a time to live
 * makes the entry permanent, also by {@code merge} or {@code Entry.setValue}.
 *
 * <p><b>Entries that end with the session</b> of their writer come from {@link #register} and {@link #boundToSession}.
 * Each write to a key replaces this binding too.
 *
 * <p><b>Nulls.</b> Null keys and values cause a {@link NullPointerException}. Clients in other languages can store null
 * values. Such a value is returned as {@code null}, while {@code containsKey} returns true. {@code putIfAbsent} does
 * not replace it and returns {@code null}; {@code compute*} and {@code merge} treat it as absent and replace it. A
 * reference to a deleted object is also returned as {@code null}, or as the instance that this client already had.
 *
 * <p><b>Equality.</b> Two keys are equal if their encoded forms are equal. The same applies to the values of {@code
 * remove(k, v)} and {@code replace(k, old, new)}. If the codec cannot encode an object, methods that write it throw
 * {@link IllegalArgumentException} or {@link ClassCastException}, and methods that search for it treat it as absent.
 *
 * <p><b>Views</b> are live. Their iterators read the dict page by page and are weakly consistent: they return each
 * entry that exists during the whole iteration exactly once and other entries at most once, and never throw {@link
 * java.util.ConcurrentModificationException}. {@code Iterator.remove} removes the key regardless of its current value.
 * {@code removeIf} of {@code entrySet()} and {@code values()} removes an entry only if it still has the value that the
 * condition has tested. {@code size} returns at most {@link Integer#MAX_VALUE}; see {@link #sizeAsLong}.
 *
 * <p><b>Contents.</b> {@link #copy}, {@code equals}, {@code hashCode}, {@code toString} and {@code containsValue} read
 * the whole dict at one point in time. {@code equals} and {@code hashCode} depend on the contents, as {@link Map}
 * requires, so do not use a dict as a key of a map. Two instances for the same dict are equal, which is decided without
 * reading it. {@code hashCode} of a dict whose contents refer back to it, and {@code equals} of two such dicts, throw
 * {@link IllegalStateException}. The same applies to contents that are nested more than 100 shared objects deep. {@code
 * toString} prints shared objects as their ids.
 *
 * <p><b>Values that cannot be decoded</b> cause a {@link io.holdfast.client.errors.DecodingException}, which contains
 * the encoded value. {@code put}, {@code replace}, {@code remove} and {@link #popLast} have then taken effect. All
 * other methods have changed nothing. An iterator continues after the entry, and its {@code remove} removes the entry.
 *
 * <p>Memory consistency effects: as other concurrent collections, also between clients.
 */
public interface SharedDict<K, V> extends ConcurrentMap<K, V>, SharedObject, Guardable<SharedDict<K, V>> {
    /**
     * Returns a view of this dict that gives a time to live to each entry that it writes, with any method.
     *
     * <p>An entry exists for at least this time, and expires a few milliseconds later.
     *
     * @param ttl the time to live; positive
     */
    SharedDict<K, V> expiringAfter(Duration ttl);

    /**
     * Returns a view of this dict whose writes, with any method, end with the session in which they were sent. Unlike
     * with {@link #register}, the client does not write them again.
     */
    default SharedDict<K, V> boundToSession() {
        throw new UnsupportedOperationException("This dict does not support entries that end with a session.");
    }

    /** Returns a view of this dict for stale reads. */
    StaleDict<K, V> stale();

    // ---- watches ----------------------------------------------------------------------------------

    /**
     * Returns the changes of this dict, for a watch. The watch ends when the name of the dict is deleted. Does not
     * block.
     *
     * @throws IllegalStateException if the dict has no name
     */
    default Changes<K, V> changes() {
        throw new UnsupportedOperationException("changes");
    }

    /**
     * Returns the changes like {@link #changes()}, only of keys that are texts with a prefix. Changes without a key,
     * such as {@code CLEARED}, are included.
     *
     * @param keyPrefix at most 512 bytes of UTF-8; empty for all keys
     */
    default Changes<K, V> changes(String keyPrefix) {
        throw new UnsupportedOperationException("changes");
    }

    /** Returns a copy like {@link #copy}, with the revision after which its {@link #changes()} continue. */
    default Baseline<Map<K, V>> baseline() {
        throw new UnsupportedOperationException("baseline");
    }

    /** Returns a copy like {@link #baseline}, on the client's callback executor. */
    default CompletableFuture<Baseline<Map<K, V>>> baselineAsync() {
        throw new UnsupportedOperationException("baselineAsync");
    }

    /** Returns a new cache like {@link #cached(CacheOptions)}, with the default options. */
    default CachedDict<K, V> cached() {
        return cached(CacheOptions.DEFAULT);
    }

    /**
     * Reads the whole dict, and returns a new cache that follows its changes until it is closed.
     *
     * @throws IllegalStateException if the dict has no name
     * @throws io.holdfast.client.errors.ResourceExhaustedException if the dict is too large for the cache
     * @throws io.holdfast.client.errors.CompactedException if, three times in a row, the cluster has dropped changes
     *     that were made while the dict was read
     */
    default CachedDict<K, V> cached(CacheOptions options) {
        throw new UnsupportedOperationException("cached");
    }

    /** Returns a new cache like {@link #cached()}, on the client's callback executor. */
    default CompletableFuture<CachedDict<K, V>> cachedAsync() {
        return cachedAsync(CacheOptions.DEFAULT);
    }

    /**
     * Returns a new cache like {@link #cached(CacheOptions)}, on the client's callback executor. Cancelling the future
     * closes the cache.
     */
    default CompletableFuture<CachedDict<K, V>> cachedAsync(CacheOptions options) {
        throw new UnsupportedOperationException("cachedAsync");
    }

    // ---- reads ------------------------------------------------------------------------------------

    /** Returns the value of a key like {@link #get}, without blocking. */
    CompletableFuture<@Nullable V> getAsync(K key);

    /**
     * Returns the value of a key.
     *
     * @throws NoSuchElementException if the dict does not contain the key
     */
    V getOrThrow(K key);

    /** Returns the value of a key like {@link #getOrThrow}, without blocking. */
    CompletableFuture<V> getOrThrowAsync(K key);

    /** Returns whether the dict contains a key, without blocking. */
    CompletableFuture<Boolean> containsKeyAsync(K key);

    /** Returns whether any entry has the value like {@link #containsValue}, on the client's callback executor. */
    CompletableFuture<Boolean> containsValueAsync(V value);

    /** Returns the number of entries. */
    long sizeAsLong();

    /** Returns the number of entries like {@link #sizeAsLong}, without blocking. */
    CompletableFuture<Long> sizeAsLongAsync();

    /** @deprecated Use {@link #sizeAsLongAsync}. */
    @Deprecated
    default CompletableFuture<Long> sizeAsync() {
        return sizeAsLongAsync();
    }

    /** Returns a copy of all entries at one point in time, in insertion order. The caller may modify it. */
    Map<K, V> copy();

    /**
     * Returns a copy like {@link #copy}, without blocking.
     *
     * <p>If there are more than 1,000 entries, this occupies a thread of the client's callback executor until all are
     * read.
     */
    CompletableFuture<Map<K, V>> copyAsync();

    // ---- writes -----------------------------------------------------------------------------------

    /** Puts an entry like {@link #put}, without blocking. */
    CompletableFuture<@Nullable V> putAsync(K key, V value);

    /**
     * Puts an entry that expires after the given time; see {@link #expiringAfter} for other methods and async variants.
     */
    @Nullable
    V put(K key, V value, Duration ttl);

    /**
     * Puts an entry that exists until the registration is closed or this client ends. It replaces an existing entry,
     * and closes an earlier registration of this client for the key.
     *
     * <pre>{@code
     * try (Registration registration = services.register("billing/7", "10.0.0.7:8080")) {
     *     serve();
     * }
     * }</pre>
     *
     * @throws io.holdfast.client.errors.SessionLostException if the session is lost during the call; nothing stays
     *     registered
     * @throws UnsupportedOperationException if the cluster version is below 7
     */
    default Registration register(K key, V value) {
        throw new UnsupportedOperationException("This dict does not support entries that end with a session.");
    }

    /** Puts an entry like {@link #register}, without blocking. Cancelling the future closes the registration. */
    default CompletableFuture<Registration> registerAsync(K key, V value) {
        throw new UnsupportedOperationException("This dict does not support entries that end with a session.");
    }

    /** Puts an entry like {@link #putIfAbsent}, without blocking. */
    CompletableFuture<@Nullable V> putIfAbsentAsync(K key, V value);

    /**
     * Puts the entry if the key is absent, and returns the value that the key has afterwards. Python's {@code
     * setdefault}.
     */
    V setDefault(K key, V value);

    /** Puts an entry like {@link #setDefault}, without blocking. */
    CompletableFuture<V> setDefaultAsync(K key, V value);

    /** Removes a key like {@link #remove(Object)}, without blocking. */
    CompletableFuture<@Nullable V> removeAsync(K key);

    /** Removes an entry like {@link #remove(Object, Object)}, without blocking. */
    CompletableFuture<Boolean> removeAsync(K key, V value);

    /**
     * Removes the entry that was inserted last, and returns it. Returns an empty result if the dict is empty. Python's
     * {@code popitem}.
     */
    Optional<Map.Entry<K, @Nullable V>> popLast();

    /** Removes the last entry like {@link #popLast}, without blocking. */
    CompletableFuture<Optional<Map.Entry<K, @Nullable V>>> popLastAsync();

    /** Replaces a value like {@link #replace(Object, Object)}, without blocking. */
    CompletableFuture<@Nullable V> replaceAsync(K key, V value);

    /** Replaces a value like {@link #replace(Object, Object, Object)}, without blocking. */
    CompletableFuture<Boolean> replaceAsync(K key, V expected, V value);

    /** Removes all entries like {@link #clear}, without blocking. */
    CompletableFuture<@Nullable Void> clearAsync();

    /**
     * Puts all entries with one command. Other clients see all of them or none.
     *
     * @throws IllegalArgumentException if an entry cannot be stored, or the entries do not fit into one command, which
     *     carries 5,000 entries, nearly 3 MiB, and 131,072 parts of lists and maps; see {@link #putAll} for more
     * @throws io.holdfast.client.errors.ResourceExhaustedException if the replaced values weigh more than 8 MiB;
     *     nothing was changed
     */
    void update(Map<? extends K, ? extends V> map);

    /** Puts all entries like {@link #update}, without blocking. */
    CompletableFuture<@Nullable Void> updateAsync(Map<? extends K, ? extends V> map);

    /**
     * Puts all entries with as few commands as possible. If a command fails, the entries of earlier commands were put.
     * If the argument is this dict itself, its entries at one point in time are put.
     */
    @Override
    void putAll(Map<? extends K, ? extends V> map);

    /**
     * Puts all entries like {@link #putAll}, on the client's callback executor. The map must not change until it is
     * done.
     */
    CompletableFuture<@Nullable Void> putAllAsync(Map<? extends K, ? extends V> map);

    // ---- compare-and-set loops --------------------------------------------------------------------

    /**
     * {@inheritDoc}
     *
     * @param function is called again if another client changes the entry meanwhile; it must have no side effects
     */
    @Override
    @Nullable
    V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function);

    /** Computes a value like {@link #compute}, on the client's callback executor. */
    CompletableFuture<@Nullable V> computeAsync(
            K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function);

    /**
     * {@inheritDoc}
     *
     * @param function is called again if another client changes the entry meanwhile; it must have no side effects
     */
    @Override
    @Nullable
    V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function);

    /** Computes a value like {@link #computeIfPresent}, on the client's callback executor. */
    CompletableFuture<@Nullable V> computeIfPresentAsync(
            K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function);

    /**
     * {@inheritDoc}
     *
     * @param function may be called several times, even if the method finally returns the value of another client; it
     *     must have no side effects
     */
    @Override
    @Nullable
    V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function);

    /** Computes a value like {@link #computeIfAbsent}, on the client's callback executor. */
    CompletableFuture<@Nullable V> computeIfAbsentAsync(K key, Function<? super K, ? extends @Nullable V> function);

    /**
     * {@inheritDoc}
     *
     * @param function is called again if another client changes the entry meanwhile; it must have no side effects
     */
    @Override
    @Nullable
    V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function);

    /** Merges a value like {@link #merge}, on the client's callback executor. */
    CompletableFuture<@Nullable V> mergeAsync(
            K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function);

    /**
     * Replaces the values one after the other, with one command each.
     *
     * @param function may be called several times for an entry, as that of {@link #compute}
     */
    @Override
    void replaceAll(BiFunction<? super K, ? super V, ? extends V> function);

    /** Replaces the values like {@link #replaceAll}, on the client's callback executor. */
    CompletableFuture<@Nullable Void> replaceAllAsync(BiFunction<? super K, ? super V, ? extends V> function);

    @Override
    DictInfo inspect();

    /** Returns the steps of transactions for this dict. Does not block. */
    default DictSteps<K, V> step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
