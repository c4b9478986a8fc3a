// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.lock.SharedLockTable;
import java.time.Duration;

/** Lock tables. */
final class LockTableOperations {
    private LockTableOperations() {}

    static KindOperations all() {
        return new KindOperations("locks")
                .with("get", context -> {
                    var lock = any(context).get("key " + context.below(1_000_000));
                    if (context.coin()) {
                        LockOperations.heldFor(context, lock.tryAcquire(context.patience()));
                    } else {
                        lock.withLease(Duration.ofMillis(10)).tryAcquire(Duration.ZERO); // nobody releases it
                    }
                })
                .with("inspect", context -> any(context).inspect());
    }

    private static SharedLockTable any(OperationContext context) {
        return context.open(context.name("locks"), context.client()::locks);
    }
}
