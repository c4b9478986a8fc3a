// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.EntriesCleared;
import io.holdfast.protocol.v1.HoldGranted;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the responses to random watchers with the history. Options: {@code -Dseeds=1000}, {@code -Dseed=7}. */
class RandomWatchesTest {
    private static final List<String> FEEDS = List.of("a", "ab", "b", "*", "a*", "ab*", "abc*", "b*");
    private static final List<String> NAMES = List.of("a", "ab", "abc", "ac", "b", "c");
    private static final List<String> KEYS = List.of("", "k", "kx", "kxy", "ky", "l");

    private record Client(FakeWatch watch, WatchFilter filter, long after) {}

    @Test
    void everyWatcher_hasExactlyTheEventsUpToItsPosition() {
        int first = Integer.getInteger("seed", 1);
        for (int seed = first; seed < first + Integer.getInteger("seeds", 20); seed++) {
            try (WatchRig rig = new WatchRig()) {
                run(rig, new Random(seed));
            } catch (AssertionError e) {
                throw new AssertionError("repeat with -Dseed=" + seed, e);
            }
        }
    }

    private static void run(WatchRig rig, Random random) {
        FEEDS.forEach(rig::subscribe);
        long oldest = rig.revision;
        List<Client> clients = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            switch (random.nextInt(10)) {
                case 0 -> clients.add(start(rig, random, oldest + random.nextLong(rig.revision - oldest + 5)));
                case 1, 2, 3 -> rig.apply(batches(rig, random));
                case 4 -> rig.ticks(random.nextInt(3));
                case 5 -> disturb(rig, random, clients);
                default -> {
                    rig.run();
                    clients.stream()
                            .filter(client ->
                                    random.nextInt(3) > 0 && client.watch().read())
                            .forEach(client -> check(rig, client));
                }
            }
        }
        for (Client client : clients) {
            client.watch().requestProgress(0);
            assertThat(rig.drain(client.watch()).through).isEqualTo(Math.max(rig.revision, client.after()));
            check(rig, client);
        }
    }

    private static Client start(WatchRig rig, Random random, long after) {
        WatchFilter filter =
                new WatchFilter(WatchRig.feed(pick(FEEDS, random)), random.nextBoolean() ? "" : pick(KEYS, random));
        StartWatch.Builder start = StartWatch.newBuilder()
                .setFeed(filter.feed())
                .setKeyPrefix(filter.keyPrefix())
                .setAfter(after);
        return new Client(rig.watch(start), filter, after);
    }

    private static void disturb(WatchRig rig, Random random, List<Client> clients) {
        int choice = random.nextInt(4);
        if (choice == 0) { // an installed snapshot
            rig.history.addAll(batches(rig, random));
            rig.watches.loaded(rig.state());
        } else if (choice == 1 || clients.isEmpty()) {
            rig.applyOther();
        } else if (choice == 2) {
            pick(clients, random).watch().requestProgress(rig.revision + random.nextInt(3));
        } else {
            clients.remove(random.nextInt(clients.size())).watch().listener.onCancel();
        }
    }

    private static List<Batch> batches(WatchRig rig, Random random) {
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(batch -> Batch.of(IntStream.rangeClosed(0, random.nextInt(3))
                        .mapToObj(event -> event(rig, random))
                        .toList()))
                .toList();
    }

    private static WatchEvent event(WatchRig rig, Random random) {
        String key = pick(KEYS, random);
        WatchEvent put = rig.event(pick(NAMES, random), key, random.nextInt(random.nextInt(100) == 0 ? 200_000 : 100));
        return switch (random.nextInt(8)) {
            case 0 ->
                put.toBuilder().setCleared(EntriesCleared.getDefaultInstance()).build();
            case 1 ->
                put.toBuilder().setGranted(HoldGranted.newBuilder().setKey(key)).build();
            default -> put;
        };
    }

    /** Checks the batches since the last call. */
    private static void check(WatchRig rig, Client client) {
        FakeWatch watch = client.watch();
        assertThat(watch.status).isNull();
        List<List<WatchEvent>> expected = rig.history.stream()
                .filter(batch -> batch.revision() > watch.checked)
                .map(batch -> client.filter().select(batch, client.after()))
                .filter(batch -> batch != null && batch.revision() > watch.checked)
                .filter(batch -> batch.events().get(0).getRevision() <= watch.through)
                .map(Batch::events)
                .toList();
        assertThat(watch.batches.equals(expected))
                .as("%s has its events from %d to %d", client.filter(), watch.checked, watch.through)
                .isTrue();
        watch.batches.clear();
        watch.checked = watch.through;
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
