// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

/**
 * Receives the terms of a {@link Candidacy}. The calls never overlap. {@link #onElected} and {@link #onLost} alternate,
 * and each term has a greater token. They run on the callback executor, or in the thread that closes the candidacy.
 * A call that the executor rejects, or has not begun after 250 ms, runs on a thread of the client.
 *
 * @param <V> the type of the values of the candidates
 */
public interface LeadershipListener<V> {
    /**
     * Starts the work of the leader. The method may also do that work, as long as {@link Leadership#isLeader} is true.
     * If it throws an exception, the term ends. Since {@link #onLost} follows its return, work that blocks here should
     * be cancelled from {@link Leadership#awaitEndAsync}.
     */
    void onElected(Leadership<V> term);

    /**
     * Stops the work of the leader. The client resigns after this method has returned. If the term has already ended in
     * the cluster, the successor may be working.
     */
    void onLost(Leadership<V> term);

    /**
     * Reports why the candidacy has ended for good, for example because the election was deleted or the user lacks the
     * right for the first campaign. No further call follows. The client also logs the cause.
     */
    default void onFailure(RuntimeException cause) {}
}
