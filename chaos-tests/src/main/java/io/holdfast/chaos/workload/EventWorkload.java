// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.object.SharedObject;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Uses all operations of an event. */
final class EventWorkload implements Workload {

    private final OpenObjects<SharedEvent> events = new OpenObjects<>(HoldfastClient::event);

    @Override
    public String description() {
        return "Sets, clears, reads and waits for an event.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("await", "wake-up");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedEvent> event = events.get(worker, worker.epoch());
        switch (worker.choose(4)) {
            case 0 -> event.run("clear", SharedEvent::clear);
            case 1 -> event.call("read", SharedEvent::isSet);
            case 2 -> event.call("await", object -> object.await(worker.timeout()));
            default -> {
                // The commands of a session keep their order, so this wait must end.
                Future<?> woken = event.object().awaitAsync();
                event.run("set", SharedEvent::set);
                event.run("wake-up", object -> confirm(woken, object));
            }
        }
    }

    /**
     * Waits for the future. A query follows, because each acknowledged call in a history must prove that the cluster
     * serves.
     */
    static void confirm(Future<?> woken, SharedObject object) throws InterruptedException, ExecutionException {
        woken.get();
        object.inspect();
    }
}
