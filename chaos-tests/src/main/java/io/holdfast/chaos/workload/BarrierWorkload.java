// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.value.SharedValue;
import java.time.Duration;
import java.util.List;

/**
 * Meets other workers at barriers. A counter assigns each barrier to exactly as many workers as it has parties, so the
 * history shows which calls form a round.
 */
final class BarrierWorkload implements Workload {

    private static final int PARTIES = 3;
    private static final int ROUNDS = 3;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final OpenObjects<SharedValue<Long>> counters = CounterWorkload.counters();
    private long round;

    @Override
    public String description() {
        return "Passes barriers of three parties with an action, and breaks some by a timeout.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("await");
    }

    @Override
    public void step(Worker worker) {
        long seat = counters.get(worker, "seats").call("seat", value -> value.getAndAdd(1L));
        String number = Long.toString(seat / PARTIES);
        Runnable action = () -> {
            worker.recorder().note(worker.key(number), "action", "", round);
            worker.hold();
        };
        Recorded<SharedBarrier> barrier = worker.open(number, (client, name) -> client.barrier(name, PARTIES, action));
        for (round = 0; round < ROUNDS; round++) {
            barrier.call("await", object -> object.await(worker.oneIn(15) ? worker.timeout() : PATIENCE), round, (long)
                    PARTIES);
        }
    }
}
