// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.event;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of events. */
final class BugsOfEvents {
    private BugsOfEvents() {}

    static List<SeededBug> all() {
        return List.of(SeededBug.of(
                "a clear command takes back the wake-up of the waiters of an event",
                Set.of(Invariant.NO_LOST_WAKE_UP, Invariant.SEMANTICS, Invariant.TIMERS),
                "event/EventMachine.java",
                ".setSet(false)",
                ".setSet(false).clearWokenTo()"));
    }
}
