// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedSortedDict;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLockTable;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Moves shards between hosts. Each host takes part in one move at a time, and a journal records the moves. */
public final class ShardMoves {
    private ShardMoves() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient client = HoldfastClient.connect(addresses)) {
            SharedSortedDict<String> journal = client.sortedDict("shards/journal", String.class);
            move(client, journal, "users", "a", "b");
            move(client, journal, "orders", "b", "a");
            move(client, journal, "users", "b", "c");
            move(client, journal, "users", "c", "a");
            printLatest(journal);
        }
    }

    private static void move(
            HoldfastClient client, SharedSortedDict<String> journal, String shard, String from, String to)
            throws InterruptedException {
        SharedLockTable hosts = client.locks("shards/hosts");
        SharedKeyLock source = hosts.get(from).withLease(Duration.ofMinutes(10));
        SharedKeyLock target = hosts.get(to).withLease(Duration.ofMinutes(10));
        try (LockGroup held = client.lockAll(List.of(source, target))) {
            // Copy the shard here.
            long token = held.handle(source).token();
            String key = String.format(Locale.ROOT, "%s/%019d", shard, token);
            client.transaction()
                    .guardedBy(held.handle(source))
                    .guardedBy(held.handle(target))
                    .then(journal.step().put(key, from + " to " + to))
                    .commit();
        }
    }

    private static void printLatest(SharedSortedDict<String> journal) {
        for (Map.Entry<String, String> entry :
                journal.withPrefix("users/").descending().page(2)) {
            System.out.println("users: " + entry.getValue());
        }
    }
}
