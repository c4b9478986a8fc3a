// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inServer;
import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs of the HTTP API. The proxy of the callers is their only fault. */
final class HttpGates implements Gates {

    @Override
    public List<RedGate> gates() {
        return List.of(
                new RedGate(
                        "http-key-forgotten",
                        "exactly-once",
                        "counter",
                        "",
                        inStateMachine(
                                "core/RequestKeys.java", "context.now() + Limits.REQUEST_KEY_NANOS", "context.now()")),
                new RedGate(
                        "http-owner-shared",
                        "mutual-exclusion",
                        "lock-table",
                        "",
                        inServer("api/Holds.java", "ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)", "1")));
    }
}
