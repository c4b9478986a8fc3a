// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.EntryChange;
import java.util.concurrent.CountDownLatch;

/** Lets the instances of a service publish their addresses, which disappear with the instances. */
public final class ServiceDiscovery {
    private ServiceDiscovery() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient caller = HoldfastClient.connect(addresses)) {
            CountDownLatch gone = new CountDownLatch(1);
            try (HoldfastClient server = HoldfastClient.connect(addresses)) {
                server.dict("services/web").register("web-1", "10.0.0.7:80");

                CachedDict<Object, Object> web = caller.dict("services/web").cached();
                System.out.println("instances: " + web.values());

                web.addListener(change -> {
                    if (change.type() == EntryChange.Type.REMOVED) {
                        System.out.println("gone: " + change.key());
                        gone.countDown();
                    }
                });
            }
            gone.await();
        }
    }
}
