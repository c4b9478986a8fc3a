// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

import io.holdfast.client.object.SharedObject;
import io.holdfast.client.watch.WatchHandle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An election: at most one candidate leads at a time, and publishes a value, for example its address. Candidates win in
 * the order of their campaigns. Each term has a new fencing token.
 *
 * <pre>{@code
 * SharedElection<String> election = client.election("scheduler");
 * try (Leadership<String> term = election.campaign("host-1:8080")) {
 *     while (term.isLeader()) {
 *         jobs.guardedBy(term.guard()).put(nextJob()); // refused if the term has ended
 *     }
 * }
 * }</pre>
 *
 * <p>{@link #nominate} campaigns again after each term, and calls a listener. A term belongs to the session of the
 * client. Each campaign is a candidate of its own, so a leader that campaigns again waits for the end of its own term.
 *
 * <p>A value has at most 4 KiB in its encoded form, and no references to shared objects. Methods refuse other values
 * with {@link IllegalArgumentException}.
 *
 * @param <V> the type of the values of the candidates
 */
public interface SharedElection<V> extends SharedObject {
    /**
     * Waits until this candidate leads. The caller must close the result, or no other candidate is elected while the
     * session lives. If the client is suspended when it wins, the method waits until it is connected or the term has
     * ended.
     *
     * @throws InterruptedException if the thread is interrupted first; the candidate is then withdrawn
     */
    Leadership<V> campaign(V value) throws InterruptedException;

    /** Waits like {@link #campaign}, without blocking. Cancelling the future withdraws the candidate. */
    CompletableFuture<Leadership<V>> campaignAsync(V value);

    /**
     * Waits like {@link #campaign}, and returns null if the candidate has not won within the timeout. If it has won,
     * but the client is still suspended after the timeout, the method resigns and returns null.
     */
    @Nullable
    Leadership<V> tryCampaign(V value, Duration timeout) throws InterruptedException;

    /** Waits like {@link #tryCampaign}, without blocking. Cancelling the future withdraws the candidate. */
    CompletableFuture<@Nullable Leadership<V>> tryCampaignAsync(V value, Duration timeout);

    /**
     * Campaigns until the result is closed: again after each term, and in each new session. Does not block. Each term
     * begins with this value.
     */
    Candidacy nominate(V value, LeadershipListener<V> listener);

    /** Returns the current leader, or null if there is none. */
    @Nullable
    Leader<V> leader();

    /** Returns the leader like {@link #leader}, without blocking. */
    CompletableFuture<@Nullable Leader<V>> leaderAsync();

    /**
     * Reports the current leader in the calling thread, and then each change of the leader or of its value, in order
     * and once, on a thread of the client. It is a watch: it continues across failovers and sessions until it is
     * closed. Only {@link Leadership#isLeader} tells a candidate whether it leads. The election must have a name.
     */
    WatchHandle observe(LeaderObserver<V> observer);

    /**
     * Ends the current term for an operator, and elects the next candidate immediately. The deposed leader is notified,
     * but may continue to work until then. Its guarded commands are refused. Needs the right {@code manage}.
     *
     * @return false if there was no leader
     */
    boolean depose();

    @Override
    ElectionInfo inspect();
}
