// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.SharedCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks that a web application that has a client among its own classes can be unloaded: neither threads of the client
 * nor thread locals of the container's threads keep its class loader.
 */
@Timeout(120)
@SuppressWarnings("WaitNotInLoop") // nobody waits for a signal
@Tag("slow")
class ClassLoaderTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    /** Application whose classes, the client's included, come from a class loader of its own. */
    public static final class Application implements Callable<String> {
        private final String addresses;

        public Application(String addresses) {
            this.addresses = addresses;
        }

        @Override
        public String call() throws InterruptedException {
            try (HoldfastClient client =
                    HoldfastClient.builder().addresses(addresses).connect()) {
                useEachKind(client);
                compareRecords();
                return client.toString();
            }
        }
    }

    private record Part(String name) {}

    private record Whole(Part part) {}

    /** The client compares its own records only on some paths, such as a redirect. */
    private static void compareRecords() {
        Map<Whole, String> texts = new HashMap<>();
        texts.computeIfAbsent(new Whole(new Part("part")), Whole::toString);
        texts.remove(new Whole(new Part("part")));
    }

    private static void useEachKind(HoldfastClient client) throws InterruptedException {
        SharedRLock lock = client.rlock("application/rlock");
        lock.lock();
        try {
            lock.condition("application/condition").await(0, TimeUnit.SECONDS);
        } finally {
            lock.unlock();
        }
        try (LockHandle handle = client.lock("application/lock").acquireAsync().join()) {
            client.value("application/value", Typecode.INT64, 0L)
                    .guardedBy(handle)
                    .set(1L);
        }
        SharedSemaphore semaphore = client.semaphore("application/semaphore", 1);
        semaphore.acquire();
        semaphore.release();
        client.event("application/event").set();
        client.array("application/array", Typecode.INT64, 3).set(1, 1L);
        client.namespace("application/namespace").set("attribute", 1);
        client.queue("application/queue", String.class).add("item");
        client.queue("application/queue", String.class).takeAsync().join();
        client.list("application/list", String.class).add("element");
        var dict = client.dict("application/dict", String.class, String.class);
        dict.put("large", "x".repeat(100_000));
        for (var entry : dict.entrySet()) {
            dict.remove(entry.getKey(), entry.getValue());
        }
    }

    @Test
    void classLoader_whenItsClientIsClosed_isCollected() throws Exception {
        Path classes = Path.of(ApplicationContainer.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Process container = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        // As if memory were short: the JDK softly refers to the last record that it has compared.
                        "-XX:SoftRefLRUPolicyMSPerMB=0",
                        "-cp",
                        classes.toString(),
                        ApplicationContainer.class.getName(),
                        Application.class.getName(),
                        System.getProperty("java.class.path"),
                        shared.cluster().connectString())
                .inheritIO()
                .start();
        try {
            assertThat(container.waitFor(100, TimeUnit.SECONDS))
                    .as("the loader is collected")
                    .isTrue();
            assertThat(container.exitValue()).isZero();
        } finally {
            container.destroyForcibly();
        }
    }
}
