// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** Writes entries that end with their session. Each lasts while its session does, whatever happens to another one. */
final class BindingScript implements Script {
    /** TTL of the other session. A new leader waits for all of it, so it must be well below the bound of liveness. */
    private static final Duration TTL = Duration.ofSeconds(8);

    @Override
    public void run(Trial trial) {
        SharedDict<Long, Long> dict = trial.create(client -> client.newDict(Long.class, Long.class));
        Registration old = trial.get("register", () -> dict.register(1L, 1L));
        try (old) {
            trial.expect("bind", () -> dict.boundToSession().put(2L, 1L), "{1=1, 2=1}", dict::copy);
            try (Wire wire = new Wire(trial, TTL)) {
                for (long key : List.of(1L, 3L, 4L)) {
                    String put = "binding { tag: 1 } put { key { integer: " + key + " } value { integer: 2 } }";
                    trial.expect(
                            "bind in another session",
                            true,
                            () -> wire.command(Wire.to("dict", dict, put)).hasDone());
                }
                // The second command proves that the other session has existed during the read.
                trial.expect(
                        "close an old registration",
                        old::close,
                        "2 and true",
                        () -> dict.get(1L) + " and "
                                + wire.command(Wire.to(
                                                "dict", dict, "remove { key { integer: 1 } if_bound { tag: 1 } }"))
                                        .getDone()
                                        .getDict()
                                        .getDone());
                trial.expect("replace a binding", () -> dict.put(4L, 3L), 3, () -> dict.get(4L));
            }
        }
        trial.expect(
                "end the other session", () -> awaitRemoval(dict, 3L), "{2=1, 4=3}", () -> new TreeMap<>(dict.copy()));
        trial.expect("close a registration", () -> dict.register(5L, 1L).close(), false, () -> dict.containsKey(5L));
    }

    private static void awaitRemoval(SharedDict<Long, Long> dict, long key) {
        while (dict.containsKey(key)) {
            Await.pause(25);
        }
    }
}
