// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongBiFunction;

/** A way in which a command waits, with the means to make thousands of commands wait for one object. */
public final class WaitKind {
    @FunctionalInterface
    interface Step {
        void run(HoldfastClient client, String name) throws InterruptedException;
    }

    @FunctionalInterface
    interface Wait {
        CompletableFuture<?> begin(int number) throws InterruptedException;
    }

    @FunctionalInterface
    interface Opening {
        Wait open(HoldfastClient client, String name);
    }

    private final String name;
    private final Class<?> facade;
    private final Step preparing;
    private final Opening opening;
    private final ToLongBiFunction<HoldfastClient, String> counting;
    private final Step ending;

    WaitKind(
            String name,
            Class<?> facade,
            Step preparing,
            Opening opening,
            ToLongBiFunction<HoldfastClient, String> counting,
            Step ending) {
        this.name = name;
        this.facade = facade;
        this.preparing = preparing;
        this.opening = opening;
        this.counting = counting;
        this.ending = ending;
    }

    /** Returns the interface of the objects, such as {@code SharedEvent}. */
    public Class<?> facade() {
        return facade;
    }

    /** Makes an object of that name for which others will wait. */
    public void prepare(HoldfastClient holder, String name) throws InterruptedException {
        preparing.run(holder, name);
    }

    /** Begins so many waits; returns their futures. */
    public List<CompletableFuture<?>> begin(HoldfastClient client, String name, int count) throws InterruptedException {
        Wait wait = opening.open(client, name);
        List<CompletableFuture<?>> waits = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            waits.add(wait.begin(i));
        }
        return waits;
    }

    /** Returns the number of commands that wait for the object. */
    public long waiting(HoldfastClient client, String name) {
        return counting.applyAsLong(client, name);
    }

    /** Ends all waits for the object at once, with the object's own means or with its deletion. */
    public void end(HoldfastClient client, String name) throws InterruptedException {
        ending.run(client, name);
    }

    /** Returns whether each wait needs a lock first, so that many waits take long to begin. */
    public boolean isCondition() {
        return name.equals("CONDITION");
    }

    @Override
    public String toString() {
        return name;
    }
}
