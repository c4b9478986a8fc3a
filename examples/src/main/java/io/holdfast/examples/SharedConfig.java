// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.EntryChange;
import io.holdfast.client.dict.SharedDict;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Shares the settings of a service with all its instances, which read them from memory and get each change. */
public final class SharedConfig {
    /** Settings that change together. */
    public record Settings(int poolSize, Duration timeout) {}

    private static final Settings DEFAULTS = new Settings(4, Duration.ofSeconds(30));

    private SharedConfig() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient operator = HoldfastClient.connect(addresses);
                HoldfastClient instance = HoldfastClient.connect(addresses)) {
            services(operator).put("shop", DEFAULTS);

            CachedDict<String, Settings> settings = services(instance).cached();
            System.out.println("started with " + settings.getOrDefault("shop", DEFAULTS));

            CountDownLatch changed = new CountDownLatch(1);
            settings.addListener(change -> {
                if (change.type() == EntryChange.Type.UPDATED) {
                    System.out.println("changed from " + change.oldValue() + " to " + change.newValue());
                    changed.countDown();
                }
            });

            services(operator).put("shop", new Settings(16, Duration.ofSeconds(5)));
            changed.await();
        }
    }

    private static SharedDict<String, Settings> services(HoldfastClient client) {
        return client.dict("config/services", String.class, Settings.class);
    }
}
