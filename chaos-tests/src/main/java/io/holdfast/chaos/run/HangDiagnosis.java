// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Collects the state of a run that makes no progress. */
final class HangDiagnosis {

    private static final int MAX_OBJECTS = 5;

    private HangDiagnosis() {}

    /** Writes the stacks of all processes into their logs. Returns the oldest open calls, with their objects. */
    static String collect(Testbed bed, History history) {
        StringBuilder text = new StringBuilder("The stacks of all clients and nodes are in logs/.");
        text.append("\nClient threads: ").append(attempt(() -> bed.clients().sendAll("dump")));
        bed.ownNodes().ifPresent(nodes -> {
            nodes.cluster().dumpThreads();
            text.append("\nNodes: ").append(nodes.cluster().condition());
        });
        Set<String> keys = new HashSet<>();
        for (Operation call : history.calls()) {
            if (call.type() == RecordType.INVOKE && keys.size() < MAX_OBJECTS && keys.add(call.key())) {
                text.append("\nOpen call: ")
                        .append(call)
                        .append("\nIts object: ")
                        .append(attempt(() -> inspect(bed, call.key())));
            }
        }
        return text.toString();
    }

    private static Object inspect(Testbed bed, String key) {
        try (HoldfastClient client = bed.connect()) {
            return client.inspect(bed.prefix() + key);
        }
    }

    /** Returns the result or the failure of a step, which may hang like the run. */
    private static String attempt(Supplier<Object> step) {
        return CompletableFuture.supplyAsync(() -> step.get().toString())
                .orTimeout(5, TimeUnit.SECONDS)
                .exceptionally(failure -> "unavailable: " + failure)
                .join();
    }
}
