// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.protocol.v1.LockLease;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which holds the client may forget. */
@Timeout(60)
class LockHoldTest {
    @Test
    void holdOfALock_isForgettable_afterItsLeaseAndItsThreadHaveEnded() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            FutureTask<LockHandle> task =
                    new FutureTask<>(() -> client.lock("a").acquire());
            Thread thread = new Thread(task);
            thread.start();
            thread.join();
            LockHold ofEnded = withLease(task.get());
            LockHold ofLiving = withLease(client.lock("b").acquire());

            assertThat(ofEnded.isForgettable(99)).isFalse();
            assertThat(ofEnded.isForgettable(100)).isTrue();
            assertThat(ofLiving.isForgettable(100)).isFalse();
        }
    }

    /** Returns the hold, with a lease that ends at the time 100. */
    private static LockHold withLease(LockHandle handle) {
        LockHold hold = ((RemoteLockHandle) handle).hold();
        hold.lease().granted(1, LockLease.newBuilder().setLeftNanos(100).build(), 0, 0);
        return hold;
    }
}
