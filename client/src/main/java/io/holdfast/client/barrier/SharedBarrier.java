// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.barrier;

import io.holdfast.client.object.SharedObject;
import java.time.Duration;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A barrier at which a fixed number of parties of any clients wait for each other, repeatedly. It has the contract of
 * {@link java.util.concurrent.CyclicBarrier}.
 *
 * <pre>{@code
 * SharedBarrier round = client.barrier("simulation/round", 3, () -> publish(results));
 * while (simulate()) {
 *     round.await(); // the last party to arrive runs publish, then all continue
 * }
 * }</pre>
 *
 * <p><b>The action</b> is code of the client, not a parameter of the barrier. Among the parties of a round whose
 * instance has an action, the one that arrives last runs it, in the thread that waits. All parties continue when the
 * action is done. If it throws an exception, its own party gets that exception, and the barrier is broken for the
 * others.
 *
 * <p><b>Broken barriers.</b> A party that leaves before all have arrived breaks the barrier, whether it times out, is
 * interrupted or loses its session. All other parties that wait or arrive later get {@link BrokenBarrierException},
 * whose message names the party and the reason, until somebody calls {@link #reset}. While the action runs, only the
 * end of a party's session breaks the barrier; timeouts and interrupts come too late. A party that arrives during that
 * time belongs to the next round and can break only that one.
 *
 * <p>The client does not end a wait by itself, because it could not know whether the party has passed. So a wait that
 * has timed out or was interrupted lasts until the cluster has answered or the session is lost.
 *
 * <p>After {@link io.holdfast.client.errors.SessionLostException}, the party may have been counted. If it was, the
 * barrier is broken, unless all parties had arrived.
 *
 * <p>Memory consistency effects: actions in a thread before it calls {@code await} <i>happen-before</i> the action of
 * the barrier, which <i>happens-before</i> the return from the {@code await} of the other parties of the round.
 */
public interface SharedBarrier extends SharedObject {
    /**
     * Waits until all parties have arrived. The barrier's own timeout limits the wait; by default there is none.
     *
     * @return the number of parties that had not arrived yet: {@code getParties() - 1} for the first party, 0 for the
     *     last
     * @throws InterruptedException if the thread is interrupted before all parties have arrived; the barrier is then
     *     broken. A later interrupt only sets the interrupt status
     * @throws BrokenBarrierException if the barrier is broken, is reset during the wait, or its own timeout expires
     */
    int await() throws InterruptedException, BrokenBarrierException;

    /**
     * Waits like {@link #await()}, without blocking.
     *
     * <p>The action runs on the client's callback executor. The future fails with the exceptions that {@code await}
     * throws. Cancelling the future breaks the barrier if a party is still missing, or if this party must run the
     * action and has not begun it.
     */
    CompletableFuture<Integer> awaitAsync();

    /**
     * Waits like {@link #await()}, at most for the given time.
     *
     * @param time if zero or negative, the method does not wait
     * @throws TimeoutException if not all parties arrive in time; the barrier is then broken
     */
    int await(long time, TimeUnit unit) throws InterruptedException, BrokenBarrierException, TimeoutException;

    /** Waits like {@link #await(long, TimeUnit)}. */
    int await(Duration timeout) throws InterruptedException, BrokenBarrierException, TimeoutException;

    /** Waits like {@link #await(Duration)}, without blocking. Otherwise as {@link #awaitAsync()}. */
    CompletableFuture<Integer> awaitAsync(Duration timeout);

    /** Repairs the barrier and begins a new round. Waiting parties get {@link BrokenBarrierException}. */
    void reset();

    /** Resets the barrier like {@link #reset}, without blocking. */
    CompletableFuture<@Nullable Void> resetAsync();

    /** Breaks the barrier for all parties that wait or arrive later, until it is {@linkplain #reset reset}. */
    void abort();

    /** Breaks the barrier like {@link #abort}, without blocking. */
    CompletableFuture<@Nullable Void> abortAsync();

    /** Returns the number of parties that must arrive. Does not block. */
    int getParties();

    /** Returns the number of parties that wait at the barrier. */
    int getNumberWaiting();

    /** Returns whether the barrier is broken. */
    boolean isBroken();

    @Override
    BarrierInfo inspect();
}
