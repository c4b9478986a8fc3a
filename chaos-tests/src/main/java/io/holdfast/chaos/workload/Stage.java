// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import java.time.Duration;
import java.util.function.Supplier;

/** Place of a {@link Trial}: a worker of {@code model}, or a steady client of {@code chaos heap}. */
public interface Stage {
    /** Returns the client, which runs one trial at a time. */
    HoldfastClient client();

    /** Returns the addresses of the nodes, separated by commas. */
    String addresses();

    /** Returns the beginning of all names. */
    String prefix();

    /** Returns a number that no other call returns in any process of the run. */
    long unique();

    /** Returns a random number from 0 to {@code bound - 1}. */
    int choose(int bound);

    /** Returns the time after which a node that has opened no session counts as faulty. */
    Duration patience();

    /** Blocks before a prediction, so that faults strike between the calls, and the load stays low. */
    void pause();

    /** Makes a call, records or counts it, and returns its result. An exception ends the trial. */
    <R> R call(String subject, String name, Supplier<R> call, Long... arguments);
}
