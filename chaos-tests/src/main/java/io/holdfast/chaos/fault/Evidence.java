// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.remote.MemberView;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Observation of the effect of a fault.
 *
 * @param isConclusive whether the observation proves that the fault happened
 */
public record Evidence(boolean isConclusive, String text) {

    /** Returns evidence that is conclusive if the count is positive. */
    static Evidence count(long count, String unit) {
        return new Evidence(count > 0, count + " " + unit);
    }

    /** Lets the workers of a process keep their grants. One must have a grant, unless no workload has any. */
    static Evidence ofHolders(Testbed bed, ClientProcess process) {
        long holders = bed.clients().send(process, "hold");
        return new Evidence(
                holders > 0 || bed.clients().send(process, "grants") == 0, holders + " workers held grants");
    }

    /** Returns the evidence that consists of this and a simultaneous observation. */
    Evidence during(Evidence other) {
        return new Evidence(isConclusive && other.isConclusive, text + " while " + other.text);
    }

    /** Strikes the leader, and waits until another node serves the clients. */
    static Evidence ofFailover(Testbed bed, Consumer<String> strike) {
        String leader = bed.nodes().leader();
        long before = bed.nodes().term();
        long struck = System.nanoTime();
        strike.accept(leader);
        long after = bed.nodes().awaitTermAfter(before);
        String delay = since(struck);
        bed.clients().awaitService();
        bed.linger(300, 1_000);
        return new Evidence(
                after > before,
                leader + " led in term " + before + "; another node serves in term " + after + " after " + delay);
    }

    /** Returns the time since an instant of {@link System#nanoTime()}, in words. */
    static String since(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos) + " ms";
    }

    /** Observes for a random time in this range of milliseconds that the cluster serves no call without these nodes. */
    static Evidence ofOutage(Testbed bed, List<String> nodes, int least, int most) {
        bed.linger(100, 100); // a signal stops the threads of a process one after the other
        long since = System.nanoTime();
        bed.linger(least, most);
        boolean isServed = bed.clients().isServedSince(since);
        if (isServed) {
            bed.recorder().note(RunKeys.ERROR, "quorum", "The cluster acknowledged a call without " + nodes + ".");
        }
        return new Evidence(
                !isServed, "without " + nodes + ", the cluster acknowledged " + (isServed ? "calls" : "no call"));
    }

    /** Observes that a node does not respond while the others serve. */
    static Evidence ofSilence(Testbed bed, String node) {
        MemberView view = bed.cluster().view(node);
        bed.endure();
        return new Evidence(view.status().isEmpty(), node + ": " + view.notReady());
    }

    /** Observes that the faulty links have traffic while the cluster serves. */
    static Evidence ofTraffic(Testbed bed, String links) {
        bed.endure();
        return count(bed.network().takeAffectedBytes(), "bytes affected " + links);
    }
}
