// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.driver.Driver;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;

/** One of two callers that take turns: each waits until the other had its turn. */
final class PingPong implements Driver.Call {
    private final long side;
    private final SharedLock lock;
    private final SharedCondition turned;
    private final SharedValue<Long> whose;

    PingPong(HoldfastClient client, String table, long side) {
        this.side = side;
        lock = client.lock(table + "/lock");
        turned = client.condition(table + "/turned", lock);
        whose = client.value(table + "/whose", Typecode.INT64, 0L);
    }

    @Override
    public void run() throws InterruptedException {
        lock.lock();
        try {
            while (whose.get() != side) {
                turned.await();
            }
            whose.set(1 - side);
            turned.signal();
        } finally {
            lock.unlock();
        }
    }
}
