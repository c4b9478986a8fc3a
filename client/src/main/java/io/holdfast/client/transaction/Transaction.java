// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.transaction;

import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Step;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/**
 * Builder of a transaction: conditions, and then steps on any objects, which take effect together or not at all.
 *
 * <pre>{@code
 * Step<Long> sold = counter.step().addAndGet(1L);
 * TransactionResult result = client.transaction()
 *         .when(seats.step().get("12A").isAbsent())
 *         .then(seats.step().put("12A", "Ada"), sold)
 *         .commit();
 * if (result.succeeded()) {
 *     System.out.println("ticket " + result.get(sold));
 * }
 * }</pre>
 *
 * <p>No other call sees a part of a transaction. It takes effect once, also if the leader fails. Each step sees the
 * steps before it. A result such as {@code false} of {@code replace} does not end the transaction; use a condition.
 *
 * <p>Each method adds to this builder, and throws {@link IllegalArgumentException} for a step or condition of another
 * client. A transaction has at most 128 conditions, and 128 steps in each branch. A builder is not safe for use by
 * multiple threads. It can be committed again.
 */
public interface Transaction {
    /** Adds conditions. All of them must be true for the steps of {@link #then}. */
    Transaction when(Precondition... conditions);

    /**
     * Adds the condition that the token of the guard is current. Unlike {@link #guardedBy(Guard)}, a stale token
     * selects {@link #otherwise}.
     */
    Transaction whenHeld(Guard guard);

    /** Adds steps that run if all conditions are true, or if there is none. */
    Transaction then(Step<?>... steps);

    /** Adds steps like {@link #then(Step...)}. */
    Transaction then(Collection<? extends Step<?>> steps);

    /** Adds steps that run if a condition is false. */
    Transaction otherwise(Step<?>... steps);

    /**
     * Lets the whole transaction take effect only if {@code held} holds its lock when the transaction begins. See
     * {@link io.holdfast.client.lock.Guardable#guardedBy(LockHandle)}.
     */
    Transaction guardedBy(LockHandle held);

    /** Lets the whole transaction take effect only if the token of the guard is current when it begins. */
    Transaction guardedBy(Guard guard);

    /**
     * Sends the transaction, and waits for its result. An interrupt does not end the call.
     *
     * <p>If the cluster refuses a step, no step takes effect, and this method throws the exception of the single call.
     * Its message has the number of the step. After a {@link io.holdfast.client.errors.SessionLostException}, all steps
     * of one branch have taken effect, or none.
     *
     * @throws io.holdfast.client.errors.WouldWaitException if a step cannot take effect at once
     * @throws io.holdfast.client.errors.LeaseLostException if a step releases a lock, permits or a delivery that this
     *     client has lost
     * @throws IllegalArgumentException if the transaction exceeds a limit, which the message names
     * @throws UnsupportedOperationException if the cluster version is below 7
     */
    TransactionResult commit();

    /**
     * Sends the transaction like {@link #commit}, without blocking. Cancelling the future does not undo it, but
     * releases the locks and permits that it has acquired. Release these only after the future is complete.
     */
    CompletableFuture<TransactionResult> commitAsync();
}
