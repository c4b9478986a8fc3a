// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

import io.holdfast.client.object.Guard;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One term of a leader. It ends for good when the leader resigns or is deposed, when the election is deleted, and as
 * soon as the client is not {@link io.holdfast.client.ConnectionState#CONNECTED}. It is safe for use by multiple
 * threads.
 *
 * <p>A term that has ended in a suspended client may continue in the cluster. So stop the work, and then {@link #close}
 * the term in any case.
 *
 * @param <V> the type of the values of the candidates
 */
public interface Leadership<V> extends AutoCloseable {
    /** Returns the fencing token of this term, which is greater than that of every earlier term. */
    long token();

    /**
     * Returns the token as a guard for {@link io.holdfast.client.lock.Guardable#guardedBy(Guard)}. The cluster refuses
     * guarded commands after this term has ended there.
     */
    Guard guard();

    /**
     * Returns whether this term continues. Checks the lease of the session at each call, and does not block. After the
     * result was false, it is never true again.
     *
     * <p>The result is never true in two clients at once, unless an operator deposes the leader, ends its session or
     * deletes the election, or the clock of a client stops. A process can still be paused between this call and its
     * next step, so writes need the {@link #guard}.
     */
    boolean isLeader();

    /**
     * Replaces the value of the leader, without a new term.
     *
     * @throws io.holdfast.client.errors.StaleTokenException if the term has ended in the cluster
     * @throws io.holdfast.client.errors.SessionLostException if the term was lost with its session
     */
    void proclaim(V value);

    /** Replaces the value like {@link #proclaim}, without blocking. */
    CompletableFuture<@Nullable Void> proclaimAsync(V value);

    /** Waits until {@link #isLeader} is false. */
    void awaitEnd() throws InterruptedException;

    /** Waits like {@link #awaitEnd()}, and returns false if the timeout expires first. */
    boolean awaitEnd(Duration timeout) throws InterruptedException;

    /** Waits like {@link #awaitEnd()}, without blocking. */
    CompletableFuture<@Nullable Void> awaitEndAsync();

    /** Ends this term, so that the first candidate is elected. Has no effect if the term has ended in the cluster. */
    void resign();

    /** Resigns like {@link #resign}, without blocking. */
    CompletableFuture<@Nullable Void> resignAsync();

    /** Resigns like {@link #resign}. */
    @Override
    void close();
}
