// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import java.util.List;

/** Bugs in tries, which the model of a mutex must detect like the direct rule does. */
final class TryGates implements Gates {

    @Override
    public List<RedGate> gates() {
        return new SynchronizerGates()
                .gates().stream()
                        .filter(gate -> gate.name().equals("lock-granted-after-false"))
                        .map(gate -> new RedGate("failed-try-holds", "holder", "try-lock", "", gate.patches()))
                        .toList();
    }
}
