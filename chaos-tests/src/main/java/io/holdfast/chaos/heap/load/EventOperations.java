// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.event.EventSteps;
import io.holdfast.client.event.SharedEvent;
import java.util.concurrent.TimeUnit;

/** Events. */
final class EventOperations {
    static final WaitKind WAIT = new WaitKind(
            "EVENT",
            (holder, name) -> holder.event(name),
            (client, name) -> {
                SharedEvent event = client.event(name);
                return number -> event.awaitAsync();
            },
            (client, name) -> client.event(name).inspect().waiters().total(),
            (client, name) -> client.event(name).set());

    private EventOperations() {}

    static KindOperations all() {
        return new KindOperations("event", WAIT)
                .with("set", context -> context.finish(any(context).setAsync()))
                .with("clear", context -> context.finish(any(context).clearAsync()))
                .with("isSet", context -> any(context).isSet())
                .with("isSetStale", context -> any(context).isSetStale())
                .with("await", context -> {
                    SharedEvent event = any(context);
                    if (context.coin()) {
                        event.await(context.patience().toMillis(), TimeUnit.MILLISECONDS);
                    } else {
                        context.finish(event.awaitAsync(context.patience()));
                    }
                })
                .with("step", context -> {
                    EventSteps steps = any(context).step();
                    context.commit(steps.set(), steps.clear(), steps.isSet());
                })
                .with("inspect", context -> any(context).inspect());
    }

    private static SharedEvent any(OperationContext context) {
        return context.open(context.name("event"), context.client()::event);
    }
}
