// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.contract.Await;
import io.holdfast.contract.SharedCluster;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that keys which were each locked once leave nothing behind. {@code -Dkeys=N} replaces the million. */
class ManyKeysTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private static final int AT_ONCE = 250;
    /** Objects by which an idle client varies, for example with its keep-alives. */
    private static final int NOISE = 100;

    private static void useKeys(
            SharedLockTable table, int from, int to, Function<SharedKeyLock, CompletableFuture<?>> use) {
        for (int first = from; first < to; first += AT_ONCE) {
            CompletableFuture.allOf(IntStream.range(first, Math.min(to, first + AT_ONCE))
                            .mapToObj(key -> use.apply(table.get("order:" + key)))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }

    private static CompletableFuture<?> lockOnce(SharedKeyLock lock) {
        return lock.acquireAsync().thenCompose(LockHandle::releaseAsync);
    }

    /** Returns the number of objects of the client and the table, once all outcomes but the last are acknowledged. */
    private static int objects(HoldfastClient client, SharedLockTable table) throws IllegalAccessException {
        table.get("settle").forceRelease();
        table.get("settle").forceRelease();
        for (int attempt = 1; ; attempt++) {
            try {
                return ReachableObjects.count(List.of(client, table));
            } catch (ConcurrentModificationException e) {
                assertThat(attempt).as("walks that a keep-alive has disturbed").isLessThan(100);
            }
        }
    }

    private static long rows(HoldfastTestCluster cluster) {
        var endpoints = Stream.of(cluster.connectString().split(","))
                .map(Endpoint::parse)
                .toList();
        try (ClusterConnection admin = ClusterConnection.to(endpoints, AdminLogin.NONE)) {
            return admin.hashes(Duration.ofMinutes(1))
                    .values()
                    .iterator()
                    .next()
                    .getRows();
        }
    }

    @Test
    void releasedKeys_leaveNothingInTheClient() throws Exception {
        try (HoldfastClient client = shared.cluster().connect()) {
            SharedLockTable table = client.locks(shared.name());
            int before = objects(client, table);

            useKeys(table, 0, 5 * NOISE, ManyKeysTest::lockOnce);

            assertThat(table.inspect().keysInUse()).isZero();
            assertThat(objects(client, table)).isLessThan(before + NOISE);
            useKeys(table, 0, NOISE, SharedKeyLock::acquireAsync);
            assertThat(objects(client, table)).as("the count sees holds").isGreaterThan(before + NOISE);
        }
    }

    @Test
    void keysThatAreLeftToTheirLeases_doNotAccumulateInTheClient() throws Exception {
        Function<SharedKeyLock, CompletableFuture<?>> abandon =
                lock -> lock.withLease(Duration.ofNanos(1)).acquireAsync();
        try (HoldfastClient client = shared.cluster().connect()) {
            SharedLockTable table = client.locks(shared.name());
            useKeys(table, 0, 1_000, abandon);
            int ofAThousand = objects(client, table);

            useKeys(table, 1_000, 2_500, abandon);

            assertThat(objects(client, table)).isLessThan(ofAThousand);
            Await.until(() -> table.inspect().keysInUse() == 0);
        }
    }

    @Test
    @Tag("nightly")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void millionKeys_leaveNothingInTheStateOrInTheClient() throws Exception {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.start();
                HoldfastClient client = cluster.connect()) {
            SharedLockTable table = client.locks("orders");
            int objects = objects(client, table);
            long rows = rows(cluster);

            useKeys(table, 0, Integer.getInteger("keys", 1_000_000), ManyKeysTest::lockOnce);

            assertThat(objects(client, table)).isLessThan(objects + NOISE);
            assertThat(rows(cluster)).isEqualTo(rows);
        }
    }
}
