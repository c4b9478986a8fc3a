// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.List;

/** Books each payment of a queue exactly once, although a worker ends in the middle of its work. */
public final class ExactlyOnce {
    private ExactlyOnce() {}

    /** An item of the queue. */
    public record Payment(String order, long cents) {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient client = HoldfastClient.connect(addresses)) {
            SharedQueue<Payment> payments = client.queue("payments/open", Payment.class);
            SharedQueue<String> receipts = client.queue("payments/receipts", String.class);
            SharedValue<Long> total = client.value("payments/total", Typecode.INT64, 0L);
            total.set(0L);
            payments.putAll(List.of(new Payment("order 1", 300), new Payment("order 2", 450)));

            try (HoldfastClient failing = HoldfastClient.connect(addresses)) {
                Payment begun =
                        failing.queue("payments/open", Payment.class).receive().value();
                System.out.println("a worker ends during " + begun.order());
            }

            while (!payments.join(Duration.ZERO)) {
                try (Delivery<Payment> delivery = payments.receive()) {
                    Payment payment = delivery.value();
                    client.transaction()
                            .then(delivery.ackStep())
                            .then(total.step().addAndGet(payment.cents()))
                            .then(receipts.step().put(payment.order()))
                            .commit();
                }
            }
            System.out.println("receipts: " + receipts.poll(100, Duration.ZERO).size() + ", total: " + total.get());
        }
    }
}
