// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

/**
 * The rules by which the client ends a wait. Only the cluster knows whether a wait that was sent has succeeded. So an
 * interrupt cancels the command, and the caller waits for the outcome, unless a policy says otherwise.
 */
public enum WaitPolicy {
    /**
     * A lock or permits, which the client can return. It cancels a wait whose timeout the cluster has not reported. A
     * future that the application cancels or completes ends immediately.
     */
    GRANT,

    /**
     * Items of a queue, or room for them, which the client cannot return. A future ends only with the decision of the
     * cluster ({@link OutcomeFuture}), and also if the application's executor rejects the task.
     */
    ITEM,

    /** An event that grants nothing. No result can be lost, so an interrupt ends the call immediately. */
    SIGNAL,

    /**
     * A turn among other parties, at a condition or a barrier. The command has an effect before it waits, so it may be
     * parked even without time to wait, and only the cluster counts its timeout. A future ends like that of a grant.
     */
    TURN
}
