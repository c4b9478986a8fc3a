// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.latch.LatchSteps;
import io.holdfast.client.latch.SharedLatch;

/** Latches. */
final class LatchOperations {
    static final WaitKind WAIT = new WaitKind(
            "LATCH",
            (holder, name) -> holder.latch(name, 1),
            (client, name) -> {
                SharedLatch latch = client.latch(name, 1);
                return number -> latch.awaitAsync();
            },
            (client, name) -> client.latch(name, 1).inspect().waiters().total(),
            (client, name) -> client.latch(name, 1).countDown());

    private LatchOperations() {}

    static KindOperations all() {
        return new KindOperations("latch", WAIT)
                .with("countDown", context -> context.finish(any(context).countDownAsync()))
                .with("trySetCount", context -> any(context).trySetCount(1 + context.below(3)))
                .with("getCount", context -> any(context).getCount())
                .with("getCountStale", context -> any(context).getCountStale())
                .with("await", context -> any(context).await(context.patience()))
                .with("step", context -> {
                    LatchSteps steps = any(context).step();
                    context.commit(steps.countDown(), steps.getCount());
                })
                .with("inspect", context -> any(context).inspect());
    }

    private static SharedLatch any(OperationContext context) {
        return context.open(context.name("latch"), name -> context.client().latch(name, 2));
    }
}
