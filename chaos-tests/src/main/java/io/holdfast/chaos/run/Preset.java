// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.workload.ScenarioWorkload;
import io.holdfast.chaos.workload.Workload;
import java.util.List;
import java.util.Locale;

/** Named selection of workloads and faults. */
public enum Preset {
    /** Every workload and every fault, except those of scenarios. */
    ALL("", ""),
    /** One fault of each family, for a run of about a minute. */
    SMOKE("", "kill-leader isolate-leader kill-client power-loss-all"),
    /** Crashes of nodes. */
    KILLS("counter lock dict", "kill-leader kill-follower kill-majority kill-all kill-recovering"),
    /** Locks whose holders and waiters fail. */
    HANDOVERS("lock rlock semaphore condition", "kill-leader kill-client pause-client interrupt"),
    /** Queues whose producers and consumers fail. */
    QUEUES("queue", "kill-leader kill-client kill-consumer reset-clients interrupt"),
    /** Reads from deposed leaders. */
    READS("pinned-read value", "pause-leader isolate-leader transfer-leadership");

    private final String workloads;
    private final String faults;

    Preset(String workloads, String faults) {
        this.workloads = workloads;
        this.faults = faults;
    }

    public List<String> workloads() {
        return workloads.isEmpty()
                ? Parts.all(Workload.class).stream()
                        .filter(workload -> !(workload instanceof ScenarioWorkload))
                        .map(Workload::name)
                        .toList()
                : List.of(workloads.split(" "));
    }

    public List<String> faults() {
        return faults.isEmpty() ? Parts.names(Fault.class) : List.of(faults.split(" "));
    }

    /** Returns the workloads and faults, for {@code --list}. */
    public String description() {
        return "Workloads: " + (workloads.isEmpty() ? "all" : workloads) + ". Faults: "
                + (faults.isEmpty() ? "all" : faults) + ".";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
