// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Sends mails from a queue. A mail that fails is tried again later, and given up after three attempts. */
public final class WorkQueue {
    private WorkQueue() {}

    /** A job in the queue. */
    public record Mail(String to, String subject) {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient client = HoldfastClient.connect(addresses)) {
            SharedQueue<Mail> failed = client.queue("mail/failed", Mail.class);
            SharedQueue<Mail> outbox =
                    client.queue("mail/outbox", Mail.class, QueueOptions.DEFAULT.maxDeliveries(3, failed));

            outbox.putAll(List.of(
                    new Mail("sales@example.com", "Order"),
                    new Mail("busy@example.com", "Invoice"),
                    new Mail("unknown@example.com", "Reminder")));
            work(outbox);

            for (Mail mail : failed.poll(100, Duration.ZERO)) {
                System.out.println("gave up: " + mail.subject());
            }
        }
    }

    /** Works until all mails are done. A service calls {@code receive()} in an endless loop instead. */
    private static void work(SharedQueue<Mail> outbox) throws InterruptedException {
        while (!outbox.join(Duration.ZERO)) {
            // Closing an open delivery returns the mail to the queue. So does the failure of this process.
            try (Delivery<Mail> delivery = outbox.receive(Duration.ofSeconds(1))) {
                if (delivery != null) {
                    attempt(delivery);
                }
            }
        }
    }

    private static void attempt(Delivery<Mail> delivery) {
        try {
            send(delivery.value(), delivery.deliveries());
            delivery.ack();
        } catch (IOException e) {
            System.out.println("failed: " + e.getMessage());
            delivery.nack(Duration.ofMillis(50L << delivery.deliveries())); // 100 ms, then 200 ms
        }
    }

    /** Stands for a mail server with one address that fails once, and one that always fails. */
    private static void send(Mail mail, int attempt) throws IOException {
        if (mail.to().startsWith("unknown") || (mail.to().startsWith("busy") && attempt == 1)) {
            throw new IOException(mail.subject() + ", attempt " + attempt);
        }
        System.out.println("sent: " + mail.subject() + ", attempt " + attempt);
    }
}
