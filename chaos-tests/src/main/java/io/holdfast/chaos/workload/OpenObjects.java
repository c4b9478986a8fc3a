// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** Objects that a workload has opened. Opening is a command, so the last few objects are kept. */
final class OpenObjects<T> {

    private static final int KEPT = 4;

    private final BiFunction<HoldfastClient, String, T> factory;
    private final Map<String, Recorded<T>> open = new LinkedHashMap<>();

    /** @param factory opens the object with a name in the cluster */
    OpenObjects(BiFunction<HoldfastClient, String, T> factory) {
        this.factory = factory;
    }

    /** Returns the object with a name within the worker's workload. */
    Recorded<T> get(Worker worker, String name) {
        Recorded<T> object = open.computeIfAbsent(name, absent -> worker.open(name, factory));
        if (open.size() > KEPT) {
            open.remove(open.keySet().iterator().next());
        }
        return object;
    }
}
