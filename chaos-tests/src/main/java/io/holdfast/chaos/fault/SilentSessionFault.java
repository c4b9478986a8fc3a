// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.time.Duration;

/** Firewall that drops the connection of one session. Its keep-alives have their own connection, which works. */
final class SilentSessionFault implements Fault {
    /** Time in which the client must continue: its grace period of 2 s, and a margin for a busy machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final int OBSERVED_MILLIS = 700;

    @Override
    public String description() {
        return "Drops the busiest connection of a client to the leader, without an error on either side.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        return bed.keepingSessions(() -> {
            long bytes = bed.network().silenceBusiest(bed.nodes().leader(), OBSERVED_MILLIS);
            long dropped = System.nanoTime();
            bed.clients().awaitAllServed(dropped, PATIENCE);
            return Evidence.count(
                    bytes,
                    "bytes in " + OBSERVED_MILLIS + " ms on the dropped connection; all clients were served after "
                            + Evidence.since(dropped));
        });
    }
}
