// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class OutcomeFutureTest {
    @Test
    void decidedFuture_keepsOnlyItsResult() {
        CountDownLatch request = new CountDownLatch(1);
        WeakReference<Object> kept = new WeakReference<>(request);
        OutcomeFuture<String> future = new OutcomeFuture<>(request::countDown);
        request = null;

        future.decided(() -> "item");

        await().until(() -> {
            System.gc();
            return kept.get() == null;
        });
        assertThat(future.cancel(false)).isFalse();
        assertThat(future).isCompletedWithValue("item");
    }
}
