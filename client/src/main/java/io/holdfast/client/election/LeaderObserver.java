// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.watch.ChangeListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Receives the leaders of an election; see {@link SharedElection#observe}. The calls never overlap, and may block.
 * After a gap in the history or a time without the right to read, it receives the current leader if that differs.
 *
 * @param <V> the type of the values of the candidates
 */
@FunctionalInterface
public interface LeaderObserver<V> {
    /** Receives the leader after a change, or null if there is none. A later leader may already be elected. */
    void onLeader(@Nullable Leader<V> leader);

    /**
     * Receives the reason why the observation has ended, as {@link ChangeListener#onError} does, for example the
     * deletion of the election. By default, it logs the reason.
     */
    default void onError(Throwable error) {
        if (!(error instanceof ClientClosedException)) {
            LoggerFactory.getLogger(LeaderObserver.class).warn("observation of an election ended", error);
        }
    }
}
