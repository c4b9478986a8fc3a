// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * The changes of an object, of some keys of a dict, or of all names with a prefix. An instance is immutable, and sends
 * nothing until a watch starts.
 *
 * <pre>{@code
 * try (Watch<String, Job> watch = jobs.changes().after(stored).watch()) {
 *     for (ChangeBatch<String, Job> batch : watch) {
 *         batch.forEach(change -> System.out.println(change.type() + " " + change.key()));
 *         stored = jobs.changes().position(batch.revision());
 *     }
 * }
 * }</pre>
 *
 * <p><b>In order and once.</b> A watch delivers each change after its start, in the order of the revisions. It
 * continues by itself after a lost connection, a failover and a lost session, and waits while the cluster is
 * unavailable or the credentials await their renewal.
 * It is not linearizable: a change arrives some time after its write has taken effect.
 *
 * <p><b>Errors.</b> A watch that cannot continue delivers the batches that it has received, and then ends with one of
 * these exceptions:
 *
 * <ul>
 *   <li>{@link io.holdfast.client.errors.CompactedException}: the cluster no longer has the next changes. Read a new
 *       {@link Baseline}, and watch after its revision.
 *   <li>{@link io.holdfast.client.errors.PermissionDeniedException}: the user has lost the right to read.
 *   <li>{@link io.holdfast.client.errors.AuthenticationException}: a fixed token has expired or was revoked.
 *   <li>{@link io.holdfast.client.errors.ResourceExhaustedException}: there are too many watches for a new one.
 *   <li>{@link io.holdfast.client.errors.OtherClusterException}: another cluster has replaced that of the client.
 *   <li>{@link io.holdfast.client.errors.ClientClosedException}: the client was closed. Batches that were not delivered
 *       are dropped then.
 * </ul>
 *
 * <p><b>Slow consumers.</b> The client stops reading the changes of a watch while about 256 KiB of them wait for its
 * consumer. No other watch and no call is delayed. A watch without changes uses no thread.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface Changes<K, V> {
    /**
     * Returns these changes, beginning after a revision. Without this method, a watch begins when it is started.
     *
     * <p>The cluster keeps changes for five minutes, and only while somebody watches the same name or prefix, or has
     * done so within the last minutes.
     *
     * @param revision a revision of a {@link ChangeBatch}, a {@link WatchHandle} or a {@link Baseline} of this cluster,
     *     also from another process. Zero has no special meaning
     * @throws IllegalArgumentException if the revision is negative
     */
    Changes<K, V> after(long revision);

    /**
     * Returns these changes, beginning after a stored position like {@link #after(long)}. If the position is of another
     * cluster, the start of the watch throws {@link io.holdfast.client.errors.CompactedException}.
     */
    default Changes<K, V> after(WatchPosition position) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /** Returns the position to store for the revision of a batch or a baseline of this client. Does not block. */
    default WatchPosition position(long revision) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /**
     * Returns these changes with additional empty batches, whose revisions report the progress of the watch. One
     * arrives at least about once a second while a node serves the watch and nothing changes. A program that stores its
     * position uses them, so that the position stays recent.
     */
    Changes<K, V> withProgress();

    /**
     * Starts a watch from which the caller takes the batches. Blocks until the cluster keeps the changes, so the watch
     * includes each write that begins after this method has returned.
     *
     * @throws io.holdfast.client.errors.CompactedException if the cluster lacks changes after the given revision
     * @throws IllegalArgumentException if the cluster has not reached the given revision
     * @throws io.holdfast.client.errors.ResourceExhaustedException if too many names and prefixes are watched
     * @throws UnsupportedOperationException if the cluster version is too low for watches
     */
    Watch<K, V> watch();

    /** Starts a watch like {@link #watch}, without blocking. Cancelling the future closes the watch. */
    CompletableFuture<Watch<K, V>> watchAsync();

    /**
     * Starts a watch like {@link #watch}, which passes its batches to a listener.
     *
     * <p>The calls of the listener are made one at a time, on threads that the client has for watches, and not on its
     * callback executor. The listener may block, and may use the client.
     */
    WatchHandle listen(ChangeListener<K, V> listener);

    /** Starts a watch like {@link #listen}, without blocking. Cancelling the future closes the watch. */
    CompletableFuture<WatchHandle> listenAsync(ChangeListener<K, V> listener);

    /**
     * Returns a publisher that starts a watch for each subscriber, and follows the rules of Reactive Streams.
     *
     * <p>The watch includes each write that begins after {@code onSubscribe}. The subscriber gets {@code onComplete} if
     * the watched object is deleted, and {@code onError} for the exceptions of a watch, also for those of its start.
     * The signals use the same threads as {@link #listen}.
     */
    Flow.Publisher<ChangeBatch<K, V>> publisher();
}
