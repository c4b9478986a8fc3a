// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that no threads are left after a client was closed. */
@Timeout(60)
class ClientThreadsTest {

    @Test
    @SuppressWarnings("ReferenceEquality") // the same loader
    void callbacks_haveTheClassLoaderOfTheThreadThatBuiltTheClient() throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        ClassLoader application = new ClassLoader(before) {};
        Thread.currentThread().setContextClassLoader(application);
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            SharedValue<Long> value = client.value("value", Typecode.INT64, 0L);
            assertThat(value.updateAsync(old -> Thread.currentThread().getContextClassLoader() == application ? 7L : 0L)
                            .get(20, TimeUnit.SECONDS))
                    .isEqualTo(7);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void close_endsAllThreads_alsoWhenInterrupted() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            for (boolean interrupted : new boolean[] {false, true}) {
                String name = "close-" + interrupted;
                HoldfastClient client = cluster.client()
                        .clientName(name)
                        .callbackExecutor(Runnable::run)
                        .connect();
                var _ = client.lock("lock").acquire();
                client.value("value", Typecode.INT64, 0L).setAsync(1L).get(20, TimeUnit.SECONDS);
                client.event("event").isSetStale();
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
                client.close();
                assertThat(Thread.interrupted()).isEqualTo(interrupted);
                assertThat(Thread.getAllStackTraces().keySet())
                        .noneMatch(thread -> thread.getName().contains(name));
                assertThat(cluster.openSessions()).isZero();
            }
        }
    }
}
