// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.Baseline;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable copy of a whole dict in the memory of the client, which a watch keeps up to date. It is safe for use
 * by multiple threads. Write through the {@link SharedDict}.
 *
 * <pre>{@code
 * CachedDict<String, Settings> settings = client.dict("settings", String.class, Settings.class).cached();
 * settings.addListener(change -> System.out.println(change.oldValue() + " -> " + change.newValue()));
 * Settings current = settings.get("shop");
 * }</pre>
 *
 * <p><b>Consistency.</b>
 *
 * <ul>
 *   <li>Each read sees a state that the dict has had, never a part of a command or transaction. A later read never sees
 *       an earlier state. The views, such as {@link #entrySet}, are copies of one state in the order of the dict, and
 *       do not follow later changes.
 *   <li>A read sees each write to the dict that this client has completed, through any instance or transaction. It
 *       waits for such a write if necessary. After the {@linkplain CacheOptions#timeout timeout} it throws {@link
 *       io.holdfast.client.errors.ClusterUnavailableException}. An interrupt does not end the wait, and the interrupt
 *       status is kept.
 *   <li>Writes of other clients arrive with a delay; see {@link #age} and {@link #sync}. The same applies to the expiry
 *       of entries. While the cluster is unavailable, reads return the last state.
 * </ul>
 *
 * <p><b>Values</b> are decoded when they are first read, and all reads return that instance. <b>Do not modify it</b>;
 * {@link #copy} returns instances that may be modified. An entry that cannot be decoded stays in the cache. Only
 * reading that entry throws {@link io.holdfast.client.errors.DecodingException}, and an iterator continues after it.
 *
 * <p><b>End.</b> A cache that is too far behind reads the dict again. It ends only with an exception, which all reads
 * then throw: {@link io.holdfast.client.errors.ObjectDeletedException} if the name of the dict was deleted, {@link
 * io.holdfast.client.errors.ResourceExhaustedException} if the dict has outgrown {@link CacheOptions#maxBytes}, {@link
 * IllegalStateException} after {@link #close}, or another cause that cannot pass; see {@link Lifecycle}. While the user
 * lacks the right to read, reads throw {@link io.holdfast.client.errors.PermissionDeniedException}.
 */
public interface CachedDict<K, V> extends Map<K, V>, AutoCloseable {
    /**
     * Returns a copy of all entries with the revision of their state, like a read. The caller may modify the map and
     * its keys and values.
     */
    Baseline<Map<K, V>> copy();

    /** Returns the revision up to which the cache has all changes. It never decreases. Does not block. */
    long revision();

    /**
     * Returns an estimate of how long ago the cache was last current. This is about a second or less while the cluster
     * is available. Does not block.
     *
     * <p>It is not an upper bound: it omits the time between the node's sending and this client's reading of the last
     * message. So it is too low on a slow network, and while the cache works through messages that have waited, for
     * example during a pause of this process. Call {@link #sync} before a read that must be current.
     */
    Duration age();

    /**
     * Waits until the cache includes all writes of all clients that were complete before this call. A read after it is
     * linearizable.
     *
     * @throws io.holdfast.client.errors.ClusterUnavailableException if the leader has answered, but the changes have
     *     not arrived within the {@linkplain CacheOptions#timeout timeout}
     */
    void sync();

    /** Waits like {@link #sync}, on the client's callback executor. */
    CompletableFuture<@Nullable Void> syncAsync();

    /**
     * Adds a listener. It first receives each current entry with the cause {@link EntryChange.Cause#INITIAL}, and then
     * all later changes. So it can maintain a copy without a read.
     */
    void addListener(CacheListener<K, V> listener);

    /** Removes a listener. A call that is under way is its last one. */
    void removeListener(CacheListener<K, V> listener);

    /** Returns whether the cache is active, resumes or has ended, and why. Does not block. */
    default Lifecycle lifecycle() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /** Ends the watch and releases the entries. Does not block, and does nothing if the cache has ended. */
    @Override
    void close();
}
