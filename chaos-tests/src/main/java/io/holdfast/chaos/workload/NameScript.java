// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ObjectMismatchException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.inspect.ObjectEntry;
import io.holdfast.client.inspect.ObjectKind;
import java.util.List;

/** Lists, inspects, deletes and drops objects. */
final class NameScript implements Script {

    @Override
    public void run(Trial trial) {

        HoldfastClient client = trial.client();
        String name = trial.newName();
        SharedEvent named = trial.create(opener -> opener.event(name));
        trial.expect("open again", named.id(), () -> client.event(name).id());
        trial.refuses("open as another kind", ObjectMismatchException.class, () -> client.lock(name));
        trial.expect("inspect", named.id(), () -> client.inspect(name).object().id());
        trial.expect("list", List.of(new ObjectEntry(name, named.id(), ObjectKind.EVENT)), () -> client.objects(name));
        trial.expect("delete", List.of(true, false), () -> List.of(client.delete(name), client.delete(name)));
        SharedEvent anonymous = trial.create(HoldfastClient::newEvent);
        trial.expect("drop", List.of(true, false), () -> List.of(client.drop(anonymous), client.drop(anonymous)));
    }
}
