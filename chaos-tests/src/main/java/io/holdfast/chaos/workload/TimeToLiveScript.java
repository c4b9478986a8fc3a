// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.event.SharedEvent;

/** Sets and removes the time to live of a name, and waits until it has passed. */
final class TimeToLiveScript implements Script {

    @Override
    public void run(Trial trial) {
        HoldfastClient client = trial.client();
        String name = trial.newName();
        SharedEvent event = trial.create(opener -> opener.withTtl(Trial.LONG).event(name));
        trial.expect("ttl", true, () -> client.ttl(name) != null);
        trial.expect("removeTtl", () -> client.removeTtl(name), null, () -> client.ttl(name));
        trial.timesOut(
                "setTtl",
                ObjectDeletedException.class,
                () -> client.setTtl(name, Trial.SHORT) && event.await(Trial.LONG));
        trial.expect("setTtl of a missing name", false, () -> client.setTtl(name, Trial.LONG));
    }
}
