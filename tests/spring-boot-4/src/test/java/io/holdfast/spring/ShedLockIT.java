// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.embedded.HoldfastNode;
import io.holdfast.shedlock.HoldfastLockProvider;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the tests of ShedLock for its providers, on the embedded node of an application. */
@Timeout(120)
@Tag("long")
class ShedLockIT extends AbstractExtensibleLockProviderIntegrationTest {
    private static ConfigurableApplicationContext application;

    private final HoldfastClient client = application.getBean(HoldfastClient.class);
    private final String name = Cluster.name();
    private final HoldfastLockProvider provider = new HoldfastLockProvider(client, name);
    private final SharedDict<String, String> holders = client.dict(name, String.class, String.class);

    @BeforeAll
    static void start(@TempDir Path folder) {
        application = EmbeddedNodeIT.Application.start("holdfast.node.directory=" + folder);
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return provider;
    }

    @Override
    protected void assertUnlocked(String lock) {
        assertThat(isLocked(lock)).isFalse();
    }

    @Override
    protected void assertLocked(String lock) {
        assertThat(isLocked(lock)).isTrue();
    }

    private boolean isLocked(String lock) {
        holders.remove("none"); // a command advances the time of the cluster, as an attempt to lock does
        return holders.containsKey(lock);
    }

    @Test
    void unlock_afterExpiry_keepsTheNextHold() throws InterruptedException {
        SimpleLock expired =
                provider.lock(lockConfig("job", Duration.ZERO, Duration.ZERO)).orElseThrow();
        Cluster.await(() -> provider.lock(lockConfig("job")).isPresent());

        expired.unlock();

        assertLocked("job");
    }

    @Test
    void stepOfTheWallClock_neitherLengthensNorShortensALock() {
        SimpleLock plain = provider.lock(lockConfig("plain")).orElseThrow();
        SimpleLock kept = provider.lock(lockConfig("kept", Duration.ofHours(2), Duration.ofHours(1)))
                .orElseThrow();
        try {
            ClockProvider.setClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(-5)));
            plain.unlock();
            ClockProvider.setClock(Clock.offset(Clock.systemUTC(), Duration.ofHours(5)));
            kept.unlock();
        } finally {
            ClockProvider.setClock(Clock.systemUTC());
        }

        assertUnlocked("plain");
        assertLocked("kept");
    }

    @Test
    void lockAtLeastFor_outlastsTheClient() {
        try (HoldfastClient other =
                application.getBean(HoldfastNode.class).client().connect()) {
            new HoldfastLockProvider(other, name)
                    .lock(lockConfig("job", Duration.ofHours(2), Duration.ofHours(1)))
                    .orElseThrow()
                    .unlock();
        }

        assertThat(provider.lock(lockConfig("job"))).isEmpty();
    }
}
