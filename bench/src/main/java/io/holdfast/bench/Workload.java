// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.compare.HoldfastDriver;
import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.Operation;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.Typecode;
import java.util.List;
import java.util.Locale;

/**
 * Loads of Holdfast alone, made of the operations of the comparison. Unless stated otherwise, each caller has its own
 * objects, so that the result is the speed of the cluster and not the time that callers wait for each other.
 */
enum Workload {
    ADDS(1, "Adds to counters. Each caller has its own."),
    LOCKS(1, "Acquires and releases locks. Each caller has its own; a pair is one operation."),
    DICT(1, "Puts values of 100 bytes into dicts. Each caller has its own."),
    MIXED(1, "An addition, a put, a get, and an acquire and release of a lock, in turn."),
    SEMAPHORES(1, "Acquires and releases permits. Each caller has its own semaphore; a pair is one operation."),
    QUEUE(1, "Puts and takes items of 100 bytes. Each caller has its own queue; a pair is one operation."),
    BULK(1, "Puts 100 items of 100 bytes with one command and drains them with another, as one operation."),
    HANDOVERS(1, "Passes one lock on between all callers."),
    PINGPONG(2, "Pairs of callers take turns with a condition."),
    BARRIERS(Operation.CONTENDERS, "Barriers of 16 callers. Each wait of a caller is one operation.");

    /** Number of callers that wait for each other, and so must make the same number of calls. */
    final int group;

    final String description;

    Workload(int group, String description) {
        this.group = group;
        this.description = description;
    }

    /** Opens the objects of the caller with that number. Their names begin with {@code run}. */
    Driver.Call open(HoldfastClient client, String run, int number) {
        HoldfastDriver driver = new HoldfastDriver(client);
        String name = run + "/" + number / group;
        return switch (this) {
            case ADDS -> checkedAdd(client, name);
            case LOCKS -> driver.open(Operation.LOCK, name);
            case DICT -> driver.open(Operation.PUT, name);
            case MIXED ->
                inTurn(List.of(
                        checkedAdd(client, name),
                        driver.open(Operation.PUT, name + "/dict"),
                        driver.open(Operation.READ, name + "/dict"),
                        driver.open(Operation.LOCK, name + "/lock")));
            case SEMAPHORES -> driver.open(Operation.SEMAPHORE, name);
            case QUEUE -> driver.open(Operation.QUEUE, name);
            case BULK -> driver.open(Operation.BULK, name);
            case HANDOVERS -> driver.open(Operation.CONTENDED, run);
            case PINGPONG -> new PingPong(client, name, number % 2);
            case BARRIERS -> driver.open(Operation.BARRIER, name);
        };
    }

    /** Opens an addition, a put, an acquire and a release, so that each call is one command. */
    static Driver.Call singleCommands(HoldfastClient client, String run, int number) {
        Driver.Pair lock = (Driver.Pair) LOCKS.open(client, run + "/lock", number);
        return inTurn(List.of(
                ADDS.open(client, run, number), DICT.open(client, run + "/dict", number), lock.first(), lock.second()));
    }

    private static Driver.Call inTurn(List<Driver.Call> calls) {
        long[] turn = {0};
        return () -> calls.get((int) (turn[0]++ % calls.size())).run();
    }

    /** Returns a call that fails if an addition is lost or duplicated. */
    private static Driver.Call checkedAdd(HoldfastClient client, String name) {
        var counter = client.value(name, Typecode.INT64, 0L);
        long[] added = {0};
        return () -> {
            long now = counter.addAndGet(1L);
            if (now != ++added[0]) {
                throw new IllegalStateException("the counter " + name + " is " + now + " after " + added[0] + " adds");
            }
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
