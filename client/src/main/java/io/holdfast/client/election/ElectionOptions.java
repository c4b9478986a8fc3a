// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

import java.time.Duration;

/**
 * Parameters of a {@link SharedElection}. They are fixed when the election is created. If a client opens it with other
 * parameters, it gets an {@link io.holdfast.client.errors.ObjectMismatchException}.
 *
 * @param lockDelay how long no candidate is elected after the session of the leader has expired, so that the leader can
 *     stop its work; not negative
 */
public record ElectionOptions(Duration lockDelay) {
    /** Options with a lock delay of one second. */
    public static final ElectionOptions DEFAULT = new ElectionOptions(Duration.ofSeconds(1));

    /**
     * Checks the options.
     *
     * @throws IllegalArgumentException if the lock delay is negative
     */
    public ElectionOptions {
        if (lockDelay.isNegative()) {
            throw new IllegalArgumentException("lockDelay is negative: " + lockDelay);
        }
    }

    /** Returns these options with another lock delay. */
    public ElectionOptions lockDelay(Duration delay) {
        return new ElectionOptions(delay);
    }
}
