// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Program that runs with the client jar of a release, so it uses only that release's API and the JDK. Of its two
 * sessions, one holds a lock all the time, and the other waits for it. Both contend for a second lock. A writer adds
 * the numbers from 1 on to several kinds of object.
 *
 * <pre>
 * input       prints
 *             started JAR          once the load runs; JAR contains the client
 * progress    progress made        after further rounds of each thread, and a check of the lock that is held
 * finish      finish WRITES TURNS  after the load has stopped: the last number written, and the turns with the lock
 *             failed WHY           after a failed call, a wrong result or a lost session; then it ends
 * </pre>
 */
final class UpgradeLoad {
    static final String SUM = "load/sum";
    static final String LIST = "load/list";
    static final String DICT = "load/dict";
    static final String QUEUE = "load/queue";
    static final String TURNS = "load/turns";

    private static final String HELD = "load/held";
    private static final int PROGRESS_ROUNDS = 5;

    /** Leaves processor time for nodes that start. */
    private static final long PAUSE_MILLIS = 10;

    private final HoldfastClient holder;
    private final HoldfastClient waiter;
    private final LockHandle held;
    private final CompletableFuture<LockHandle> waiting;
    private final List<Loop> loops = new ArrayList<>();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong lastToken = new AtomicLong();
    private final AtomicInteger inside = new AtomicInteger();
    private volatile boolean stopping;

    /** A thread of the load. It releases a permit for each round. */
    private record Loop(Thread thread, Semaphore rounds) {}

    private interface Round {
        void run() throws InterruptedException;
    }

    private UpgradeLoad(String addresses) throws InterruptedException {
        holder = connect(addresses, "holder");
        waiter = connect(addresses, "waiter");
        held = holder.lock(HELD).acquire();
        waiting = waiter.lock(HELD).acquireAsync();
        repeat(writer(waiter));
        repeat(contender(holder));
        repeat(contender(waiter));
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> fail(e));
        UpgradeLoad load = new UpgradeLoad(args[0]);
        System.out.println("started "
                + HoldfastClient.class.getProtectionDomain().getCodeSource().getLocation());
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            System.out.println(line + " " + (line.equals("finish") ? load.finish() : load.progress()));
        }
        Runtime.getRuntime().halt(0);
    }

    private static HoldfastClient connect(String addresses, String name) {
        return HoldfastClient.builder()
                .addresses(addresses)
                .clientName(name)
                .ttl(Duration.ofMinutes(1))
                .connectTimeout(Duration.ofMinutes(2))
                .addListener((now, before) -> {
                    if (now == ConnectionState.LOST) {
                        fail(new AssertionError("the session of the " + name + " is lost"));
                    }
                })
                .connect();
    }

    private void repeat(Round round) {
        Semaphore rounds = new Semaphore(0);
        Thread thread = new Thread(() -> {
            try {
                while (!stopping) {
                    round.run();
                    rounds.release();
                }
            } catch (InterruptedException e) {
                fail(e);
            }
        });
        loops.add(new Loop(thread, rounds));
        thread.start();
    }

    /** Sends the writes of a round together, so that a change of the leader finds several in flight. */
    private Round writer(HoldfastClient client) {
        SharedValue<Long> sum = client.value(SUM, Typecode.INT64, 0L);
        SharedList<Long> list = client.list(LIST, Long.class);
        SharedDict<Long, Long> dict = client.dict(DICT, Long.class, Long.class);
        SharedQueue<Long> queue = client.queue(QUEUE, Long.class);
        SharedEvent event = client.event("load/event");
        SharedBarrier barrier = client.barrier("load/barrier", 1);
        return () -> {
            long number = writes.get() + 1;
            CompletableFuture<Long> previous = dict.putAsync(number, -number);
            CompletableFuture.allOf(
                            sum.addAndGetAsync(number),
                            list.addAsync(number),
                            queue.putAsync(number),
                            number % 2 == 1 ? event.setAsync() : event.clearAsync(),
                            barrier.awaitAsync())
                    .join();
            expect("the previous value of a new key", previous.join(), null);
            expect("the value of the last key", dict.get(number), -number);
            expect("the state of the event", event.isSet(), number % 2 == 1);
            writes.set(number);
            Thread.sleep(PAUSE_MILLIS);
        };
    }

    private Round contender(HoldfastClient client) {
        SharedLock lock = client.lock("load/contended");
        SharedValue<Long> count = client.value(TURNS, Typecode.INT64, 0L);
        return () -> {
            try (LockHandle turn = lock.acquire()) {
                expect("the number of holders", inside.incrementAndGet(), 1);
                expectGrowth(lastToken.getAndSet(turn.token()), turn.token());
                expect("the count of turns", count.guardedBy(turn).addAndGet(1L), turns.incrementAndGet());
                Thread.sleep(PAUSE_MILLIS); // with the lock, so that the other session waits
                inside.decrementAndGet();
            }
        };
    }

    private String progress() throws InterruptedException {
        loops.forEach(loop -> loop.rounds().drainPermits());
        for (Loop loop : loops) {
            loop.rounds().acquire(PROGRESS_ROUNDS);
        }
        checkHeldLock();
        return "made";
    }

    private void checkHeldLock() {
        LockInfo info = waiter.lock(HELD).inspect();
        expect("the token of the held lock", info.token(), held.token());
        expect("the number of its waiters", info.waiters().total(), 1L);
        expect("the end of the wait for it", waiting.isDone(), false);
        holder.value("load/guarded", Typecode.INT64, 0L).guardedBy(held).set(held.token());
    }

    private String finish() throws InterruptedException {
        stopping = true;
        for (Loop loop : loops) {
            loop.thread().join();
        }
        checkHeldLock();
        held.release();
        expectGrowth(held.token(), waiting.join().token());
        return writes + " " + turns;
    }

    private static void expect(String what, Object actual, Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new AssertionError(what + " is " + actual + " instead of " + expected);
        }
    }

    private static void expectGrowth(long earlier, long later) {
        if (later <= earlier) {
            throw new AssertionError("token " + later + " follows token " + earlier);
        }
    }

    private static void fail(Throwable cause) {
        System.out.println("failed " + cause.toString().replace('\n', ' '));
        cause.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
