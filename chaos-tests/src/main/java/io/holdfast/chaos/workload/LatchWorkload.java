// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.latch.SharedLatch;
import java.util.List;
import java.util.concurrent.Future;

/** Uses all operations of a latch. */
final class LatchWorkload implements Workload {

    private static final int COUNT = 3;

    private final OpenObjects<SharedLatch> latches = new OpenObjects<>((client, name) -> client.latch(name, 0));

    @Override
    public String description() {
        return "Sets, counts down, reads and waits for a latch.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("await", "wake-up");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedLatch> latch = latches.get(worker, worker.epoch());
        switch (worker.choose(8)) {
            case 0, 1 -> latch.call("set", object -> object.trySetCount(COUNT), (long) COUNT);
            case 2, 3 -> latch.run("count-down", SharedLatch::countDown);
            case 4, 5 -> latch.call("read", SharedLatch::getCount);
            case 6 -> latch.call("await", object -> object.await(worker.timeout()));
            default -> {
                // The count reaches zero during these commands, so this wait must end.
                Future<?> woken = latch.object().awaitAsync();
                for (int i = 0; i < COUNT; i++) {
                    latch.run("count-down", SharedLatch::countDown);
                }
                latch.run("wake-up", object -> EventWorkload.confirm(woken, object));
            }
        }
    }
}
