// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.Wire.to;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;

/** Keeps an anonymous object through handles, a value and an attachment, one after the other. */
final class HandleScript implements Script {
    @Override
    public void run(Trial trial) {
        HoldfastClient client = trial.client();
        SharedEvent event = trial.create(HoldfastClient::newEvent);
        trial.expect("retain", true, () -> client.retain(event));
        trial.expect("drop one of two", () -> client.drop(event), false, event::isSet);
        SharedValue<Object> value = trial.create(opener -> opener.newValue(Typecode.ANY, event));
        trial.expect("drop the other", () -> client.drop(event), false, event::isSet);
        try (Wire wire = new Wire(trial)) {
            // Only the second session can tell whether its own end has deleted the event, so it checks the event.
            Trial.Call exists = () -> wire.command(to("event", event, "set {}")).hasDone();
            String take = "retain_results: true " + to("value", value, "get_and_set { value { integer: 0 } }");
            trial.expect("take the last reference", () -> wire.command(take), true, exists);
            String attach = "create { parameters { event {} attachment { " + to("reference", event, "") + " } } }";
            trial.expect("attach", true, () -> wire.command(attach).hasDone());
            trial.expect("drop the taken one", () -> wire.command(to("drop", event, "")), true, exists);
        }
    }
}
