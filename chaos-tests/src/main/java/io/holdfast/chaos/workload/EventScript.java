// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.event.SharedEvent;
import java.util.concurrent.Future;

/** Uses an event, also with a guard. */
final class EventScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedEvent event = trial.create(HoldfastClient::newEvent);
        trial.refuses("set with a stale guard", StaleTokenException.class, event.guardedBy(trial.staleGuard())::set);
        trial.timesOut("await with a timeout", false, () -> event.await(Trial.SHORT));
        Future<?> woken =
                trial.waits("await", event::awaitAsync, () -> event.inspect().waiters());
        trial.expect("set", event::set, null, woken::get);
        trial.expect("isSet", true, event::isSet);
        trial.expect("clear", event::clear, false, event::isSet);
        trial.commits(event.step().set(), true, event.step().isSet());
        trial.readsStale(true, event::isSetStale);
        trial.readsStale(true, event.stale()::isSet);
    }
}
