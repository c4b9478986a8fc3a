// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.workload.Script;
import io.holdfast.chaos.workload.Stage;
import io.holdfast.chaos.workload.Trial;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.list.SharedList;
import io.holdfast.protocol.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Runs all scripts in random order, each with a random size of its values, and begins again. */
final class SteadyWork implements Runnable, Stage {
    /** The longest pause before a prediction, so that a small machine carries the load of hundreds of clients. */
    private static final int MOST_PAUSE_MILLIS = 600;

    /** The greatest value that a cluster takes, less the bytes of its encoding. */
    private static final int MOST_BYTES = Limits.VALUE_BYTES - 64;

    private final String addresses;
    private final HoldfastClient client;
    private final Random random;
    private final Tally tally;

    SteadyWork(String addresses, HoldfastClient client, Random random, Tally tally) {
        this.addresses = addresses;
        this.client = client;
        this.random = random;
        this.tally = tally;
    }

    @Override
    public void run() {
        List<Script> deck = new ArrayList<>(Parts.instances(Script.class));
        while (true) {
            Collections.shuffle(deck, random);
            deck.forEach(this::perform);
        }
    }

    private void perform(Script script) {
        int valueBytes = (int) Math.pow(MOST_BYTES, random.nextDouble()); // each order of magnitude is equally likely
        try {
            pause();
            Trial.run(this, script, valueBytes);
            tally.done(script.name());
            leaveGarbage(valueBytes);
        } catch (Exception e) {
            tally.refused(script.name(), e);
        }
    }

    /** Leaves two lists that refer to each other. Only {@code gc} reclaims them, so no script may do that. */
    private void leaveGarbage(int bytes) {
        SharedList<Object> one = client.newList(Object.class);
        SharedList<Object> other = client.newList(Object.class);
        one.addAll(List.of(other, new byte[bytes]));
        other.add(one);
        client.drop(one);
        client.drop(other);
    }

    @Override
    public HoldfastClient client() {
        return client;
    }

    @Override
    public String addresses() {
        return addresses;
    }

    @Override
    public String prefix() {
        return "heap/";
    }

    @Override
    public long unique() {
        return random.nextLong();
    }

    @Override
    public int choose(int bound) {
        return random.nextInt(bound);
    }

    @Override
    public Duration patience() {
        return Duration.ofSeconds(10); // the process has the lowest priority
    }

    @Override
    public void pause() {
        Await.pause(choose(MOST_PAUSE_MILLIS));
    }

    @Override
    public <R> R call(String subject, String name, Supplier<R> call, Long... arguments) {
        R result = call.get();
        tally.done("steady.calls");
        return result;
    }
}
