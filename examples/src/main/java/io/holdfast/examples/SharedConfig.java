// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import java.time.Duration;
import java.util.concurrent.FutureTask;

/** Shares the settings of a service with all its instances, which wait for each change without polling. */
public final class SharedConfig {
    /** Settings that change together. */
    public record Settings(int poolSize, Duration timeout) {}

    private static final Settings DEFAULTS = new Settings(4, Duration.ofSeconds(30));

    private final SharedDict<String, Settings> services;
    private final SharedCondition changed;

    private SharedConfig(HoldfastClient client) {
        services = client.dict("config/services", String.class, Settings.class);
        changed = client.lock("config/lock").condition("config/changed");
    }

    public static void main(String[] args) throws Exception {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient operator = HoldfastClient.connect(addresses);
                HoldfastClient instance = HoldfastClient.connect(addresses)) {
            SharedConfig editor = new SharedConfig(operator);
            editor.publish("shop", DEFAULTS);

            SharedConfig reader = new SharedConfig(instance);
            Settings first = reader.read("shop");
            System.out.println("started with " + first);
            FutureTask<Settings> next = new FutureTask<>(() -> reader.awaitChange("shop", first));
            new Thread(next).start();

            editor.publish("shop", new Settings(16, Duration.ofSeconds(5)));
            System.out.println("changed to " + next.get());
        }
    }

    private Settings read(String service) {
        return services.getOrDefault(service, DEFAULTS);
    }

    private void publish(String service, Settings settings) throws InterruptedException {
        try (LockHandle held = changed.lock().acquire()) {
            // The readers continue after the release. So a failure between these calls hides no change from them.
            changed.signalAll();
            services.guardedBy(held).put(service, settings);
        }
    }

    /** Returns the settings as soon as they differ from the known ones. */
    private Settings awaitChange(String service, Settings known) throws InterruptedException {
        changed.lock().lockInterruptibly();
        try {
            while (read(service).equals(known)) {
                changed.await();
            }
            return read(service);
        } finally {
            changed.lock().unlock();
        }
    }
}
