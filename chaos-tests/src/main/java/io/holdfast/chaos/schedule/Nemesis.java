// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.schedule;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.fault.Evidence;
import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Nodes;
import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** Injects one fault after the other, and records each with its evidence. The name is that of Jepsen. */
public final class Nemesis {

    /** Maximum number of injections for one step. Some faults must hit a short moment, and may miss it. */
    private static final int ATTEMPTS = 3;

    /** Maximum time of one injection. Some faults call the cluster themselves, and these calls may hang. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    private final Testbed testbed;
    private final Function<String, Fault> faults;
    private final PrintStream out;
    private volatile String activity = "no fault";

    /** @param faults returns the fault with a name */
    public Nemesis(Testbed testbed, Function<String, Fault> faults, PrintStream out) {
        this.faults = faults;
        this.testbed = testbed;
        this.out = out;
    }

    /** Returns the current fault, in words. Any thread may call it. */
    public String activity() {
        return activity;
    }

    /**
     * Injects and heals a fault, and repeats it if it had no observed effect. Returns when the cluster has recovered,
     * and all calls from before have ended.
     *
     * @throws ExecutionException if the equipment of the run fails
     */
    public void execute(Schedule.Step step) throws ExecutionException, InterruptedException {
        Testbed bed = testbed.seeded(step.seed());
        boolean isConclusive = false;
        for (int attempt = 0; attempt < ATTEMPTS && !isConclusive; attempt++) {
            Await.pause(step.calmMillis());
            Fault fault = faults.apply(step.fault());
            activity = fault.name();
            isConclusive = Await.result(
                    PATIENCE.plus(fault.requestedDuration()),
                    () -> inject(fault, bed),
                    "the fault " + fault.name() + " hangs");
            activity = "recovery from " + fault.name();
            recover(fault);
            activity = "no fault";
            testbed.ownNodes().ifPresent(Nodes::recordHashes);
            testbed.clients().awaitOpenCalls();
        }
    }

    private boolean inject(Fault fault, Testbed bed) throws IOException, InterruptedException {
        HistoryRecord invocation =
                bed.recorder().invoke(RunKeys.FAULT, fault.name(), List.of(fault.disconnectsClients() ? 1L : 0L));
        Evidence evidence = fault.inject(bed);
        fault.heal(bed);
        bed.recorder()
                .complete(
                        invocation,
                        evidence.isConclusive() ? RecordType.OK : RecordType.FAIL,
                        List.of(),
                        evidence.text());
        out.println(
                "        " + fault.name() + (evidence.isConclusive() ? ": " : ", not conclusive: ") + evidence.text());
        return evidence.isConclusive();
    }

    private void recover(Fault fault) {
        HistoryRecord invocation = testbed.recorder().invoke(RunKeys.RECOVERY, fault.name(), List.of());
        testbed.ownNodes().ifPresent(nodes -> nodes.cluster().awaitAllReady());
        testbed.clients().start();
        testbed.recorder().complete(invocation, RecordType.OK, List.of(), "");
    }
}
