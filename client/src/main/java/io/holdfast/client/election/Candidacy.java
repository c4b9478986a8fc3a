// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

import io.holdfast.client.lifecycle.Lifecycle;

/** A candidate that campaigns again after each term; see {@link SharedElection#nominate}. It is thread-safe. */
public interface Candidacy extends AutoCloseable {
    /** Returns whether this candidate leads, as {@link Leadership#isLeader} does. Does not block. */
    boolean isLeader();

    /** Returns whether the candidacy is active, resumes or has ended, and why. Does not block. */
    default Lifecycle lifecycle() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /**
     * Withdraws the candidate. If it leads, this method ends the term, waits for a running call of the listener, calls
     * {@link LeadershipListener#onLost} and sends the resignation. If the listener itself calls this method, the last
     * two steps follow after it has returned. Does nothing if the candidacy is closed.
     *
     * <p>Close a candidacy before its client, because the end of the session elects the successor immediately.
     */
    @Override
    void close();
}
