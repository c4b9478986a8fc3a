// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scenario;

import io.holdfast.chaos.fault.Evidence;
import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Pause of the leader that may or may not outlast the timeouts of tries and of elections. */
final class FreezeLeaderFault implements Fault {
    private static final int HALF_MILLIS = 1_250;

    @Override
    public String description() {
        return "Suspends the leader for up to 2.5 s, and sometimes interrupts tries meanwhile.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        String leader = bed.nodes().leader();
        long before = bed.nodes().term();
        bed.nodes().pause(List.of(leader));
        bed.linger(0, HALF_MILLIS);
        long interrupts =
                bed.random().nextBoolean() ? bed.clients().send(bed.clients().any(bed.random()), "interrupt") : 0;
        bed.linger(0, HALF_MILLIS);
        bed.restore();
        bed.clients().awaitService();
        String next = bed.nodes().leader();
        long after = bed.nodes().term();
        return new Evidence(
                after > before,
                leader + " led in term " + before + ", " + next + " leads in term " + after + "; " + interrupts
                        + " tries interrupted");
    }
}
