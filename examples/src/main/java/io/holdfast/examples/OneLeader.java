// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Lets one of two instances of a service schedule the work. The other one takes over when the first shuts down. */
public final class OneLeader {
    private OneLeader() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        CountDownLatch firstLeads = new CountDownLatch(1);
        CountDownLatch secondLeads = new CountDownLatch(1);
        try (HoldfastClient one = HoldfastClient.connect(addresses);
                HoldfastClient two = HoldfastClient.connect(addresses)) {
            Candidacy first = nominate(one, "host-1", firstLeads);
            firstLeads.await();
            Candidacy second = nominate(two, "host-2", secondLeads);
            first.close();
            secondLeads.await();
            second.close();
        }
    }

    private static Candidacy nominate(HoldfastClient client, String address, CountDownLatch started) {
        SharedDict<String, String> plan = client.withTtl(Duration.ofHours(1)).dict("scheduler/plan");
        return client.election("scheduler").nominate(address, new LeadershipListener<>() {
            @Override
            public void onElected(Leadership<String> term) {
                plan.guardedBy(term.guard()).put("owner", address);
                System.out.println(address + " starts to schedule");
                started.countDown();
            }

            @Override
            public void onLost(Leadership<String> term) {
                System.out.println(address + " stops");
            }
        });
    }
}
