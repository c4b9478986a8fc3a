// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs in rate limiters. */
final class RateLimiterGates implements Gates {

    @Override
    public List<RedGate> gates() {
        return List.of(new RedGate(
                "bucket-removed-before-full",
                "rate-limit",
                "rate-limiter",
                "",
                inStateMachine(
                        "ratelimiter/RateLimiterMachine.java", "if (fullAt > context.now()) {", "if (false) {")));
    }
}
